import * as fc from 'fast-check';
import { parseStatefulSetAnnotation } from './parseStatefulSetAnnotation';

describe('parseStatefulSetAnnotation', () => {
  it.each([
    ['course/consul', [{ namespace: 'course', name: 'consul' }]],
    [
      'prod/course/consul',
      [{ cluster: 'prod', namespace: 'course', name: 'consul' }],
    ],
    [
      ' course/web , Prod.EU/course/consul.v2 ',
      [
        { namespace: 'course', name: 'web' },
        { cluster: 'Prod.EU', namespace: 'course', name: 'consul.v2' },
      ],
    ],
    ['constructor/consul', [{ namespace: 'constructor', name: 'consul' }]],
  ])('reads %j', (text, refs) => {
    expect(parseStatefulSetAnnotation(text)).toEqual({ refs });
  });

  it.each([
    ['', '""'],
    ['consul', '"consul" has no namespace'],
    [' ,\n', '"" names no StatefulSet'],
    ['course/web, consul', '"consul" has no namespace'],
    ['course/web consul', '"web consul" is not a valid StatefulSet name'],
    ['my course/consul', '"my course" is not a valid namespace name'],
    ['course/con_sul', '"con_sul" is not a valid StatefulSet name'],
    ['course/../x', '".." is not a valid namespace name'],
    ['course/', '"" is not a valid StatefulSet name'],
    [' /course/consul', '"" is not a valid cluster name'],
    [`course/${'x'.repeat(254)}`, 'is not a valid StatefulSet name'],
    ['x'.repeat(5000), 'longer than 4096'],
    [Array(51).fill('a/b').join(','), 'more than 50'],
  ])('says what is wrong with %j, and how to write it', (text, problem) => {
    const { error } = parseStatefulSetAnnotation(text);
    expect(error).toContain('stateful-apps.io/statefulset');
    expect(error).toContain(problem);
    expect(error).toContain('[cluster/]namespace/name');
  });

  it.each([
    'course/web,prod/course/consul,',
    'course/web\nprod/course/consul\n',
    'course/web,\r\n  prod/course/consul,\r\n',
    'course/web prod/course/consul',
    'course/web; prod/course/consul;',
    '- course/web\n- prod/course/consul',
    '["course/web", "prod/course/consul"]',
    'Course/WEB, prod / course / consul',
  ])('reads %j like the clean form', text => {
    expect(parseStatefulSetAnnotation(text).refs).toEqual([
      { namespace: 'course', name: 'web' },
      { cluster: 'prod', namespace: 'course', name: 'consul' },
    ]);
  });

  it.each([
    ['arn:aws:eks:eu-west-1:123456789012:cluster/prod', false],
    ['Production EU (old)', false],
    ['default/api-crc-testing:6443/kube:admin', false],
    ['Frankfurt, Germany', true],
    ['eu/west 1', true],
  ])('reads the cluster name %j', (cluster, mustBeKnown) => {
    const text = `${cluster}/course/web, ${cluster}/course/consul`;
    const known = mustBeKnown ? ['prod', cluster] : [];
    expect(parseStatefulSetAnnotation(text, known).refs).toEqual([
      { cluster, namespace: 'course', name: 'web' },
      { cluster, namespace: 'course', name: 'consul' },
    ]);
  });

  it('handles arbitrary input', async () => {
    await fc.assert(
      fc.property(fc.string(), text => {
        const { refs, error } = parseStatefulSetAnnotation(text);
        expect((refs === undefined) !== (error === undefined)).toBe(true);
      }),
    );
  });
});
