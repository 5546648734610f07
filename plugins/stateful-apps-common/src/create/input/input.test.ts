import { createCases } from '@stateful-apps/engine/testUtils';
import { ConsulOptions } from '../../model';
import {
  parseConsulInput,
  parseCreateAppRequest,
  parseNginxInput,
} from './parse';

const place = { cluster: 'one', namespace: 'course', name: 'web' };

function optionsOf(choices: object): ConsulOptions {
  return parseConsulInput({ ...place, ...choices }).options as ConsulOptions;
}

describe('the input of an action', () => {
  it('requires only cluster, namespace and name, and defaults to the recommended preset', () => {
    expect(parseConsulInput(place)).toEqual({
      ref: place,
      defaultedImages: ['app'],
      given: [],
      options: {
        kind: 'consul',
        preset: 'recommended',
        servers: 3,
        image: 'hashicorp/consul:1.22.5',
        persistence: {
          type: 'claim',
          size: '1Gi',
          accessMode: 'ReadWriteOnce',
        },
        antiAffinity: {
          type: 'required',
          topologyKey: 'kubernetes.io/hostname',
        },
        leave: { enabled: true, gracePeriodSeconds: 30 },
        gossipEncryption: true,
        tls: true,
        acls: true,
        resources: {},
        readinessProbe: true,
        podManagementPolicy: 'Parallel',
        publishNotReadyAddresses: true,
        minQuorum: 2,
      },
    });
  });

  it('may be the course’s cluster', () => {
    expect(optionsOf({ preset: 'course' })).toMatchObject({
      servers: 3,
      persistence: { type: 'none' },
      antiAffinity: { type: 'required', topologyKey: 'kubernetes.io/hostname' },
      leave: { enabled: true, gracePeriodSeconds: 10 },
      gossipEncryption: false,
      tls: false,
      acls: false,
      readinessProbe: false,
      podManagementPolicy: 'OrderedReady',
      publishNotReadyAddresses: false,
      minQuorum: 0,
    });
  });

  it('lets a choice win over the preset', () => {
    const options = optionsOf({
      servers: 5,
      persistence: { type: 'emptyDir' },
      readinessProbe: false,
      minQuorum: 0,
    });
    expect(options).toMatchObject({
      servers: 5,
      persistence: { type: 'emptyDir' },
      readinessProbe: false,
      minQuorum: 0,
    });
    expect(optionsOf({ servers: 5 }).minQuorum).toBe(3);
  });

  it('requires a grace period that is long enough to leave', () => {
    const leave = { enabled: true, gracePeriodSeconds: 13 };
    expect(optionsOf({ leave })).toMatchObject({ leave });
  });

  it('leaves an invalid image to the preflight', () => {
    const image = 'Not An Image';
    expect(optionsOf({ image })).toMatchObject({ image });
  });

  it('defaults to two nginx replicas with generated pages', () => {
    expect(parseNginxInput(place).options).toEqual({
      kind: 'nginx',
      replicas: 2,
      image: 'nginx:stable',
      html: { source: 'generated' },
      volume: { type: 'claim', size: '1Gi', accessMode: 'ReadWriteOnce' },
      resources: {},
    });
  });

  it.each([
    [{ servers: 2 }, /^servers: Must be odd, 1 to 9/],
    [{ servers: 11 }, /^servers: /],
    [{ servers: 'three' }, /^servers: /],
    [
      { name: 'x'.repeat(300) },
      /^name: The name has 300 characters; the limit is 52/,
    ],
    [{ name: undefined }, /^name: Required/],
    [{ cluster: '' }, /^cluster: /],
    [{ colour: 'red' }, /Unrecognized key\(s\) in object: 'colour'/],
    [{ tls: { key: 'x' } }, /^tls: Expected boolean/],
    [
      { persistence: { type: 'none', size: '1Gi' } },
      /^persistence: Unrecognized key/,
    ],
    [
      { persistence: { type: 'claim', size: '10Gb' } },
      /^persistence\.size: "10Gb" is not a valid Kubernetes quantity\. Did you mean `10Gi`\?$/,
    ],
    [
      { persistence: { type: 'claim', accessMode: 'ReadOnlyMany' } },
      /^persistence\.accessMode: /,
    ],
    [{ antiAffinity: { type: 'hard' } }, /^antiAffinity\.type: /],
    [{ antiAffinity: { type: 'off', key: 'x' } }, /^antiAffinity: Unrec/],
    [
      { leave: { enabled: true, gracePeriodSeconds: 10 } },
      /^leave\.gracePeriodSeconds: Must be 13 or more: `consul leave` takes/,
    ],
    [
      { leave: { enabled: true, gracePeriodSeconds: 12 } },
      /^leave\.gracePeriodSeconds: Must be 13 or more: .* up to 12 seconds/,
    ],
    [
      { preset: 'course', leave: { enabled: true, gracePeriodSeconds: 9 } },
      /^leave\.gracePeriodSeconds: Must be 13 or more, or the preset’s default of 10/,
    ],
    [
      { preset: 'course', leave: { enabled: true, gracePeriodSeconds: 11 } },
      /^leave\.gracePeriodSeconds: Must be 13 or more, or the preset’s default of 10/,
    ],
    [
      { servers: 3, minQuorum: 5 },
      /^minQuorum: Must be at most the number of servers, 3/,
    ],
    [
      { resources: { requests: { cpu: '2' }, limits: { cpu: '500m' } } },
      /^resources\.requests\.cpu: 2 exceeds the limit of 500m/,
    ],
    [{ resources: { requests: { gpu: '1' } } }, /^resources\.requests: Unrec/],
    [{ image: [7] }, /^image: /],
    [{ persistence: { type: 'claim', size: '10' } }, /`10Gi`/],
    [{ persistence: { type: 'claim', size: '1024m' } }, /`1024Mi`/],
    [{ resources: { limits: { memory: '512' } } }, /`512Mi`/],
    [{ gossipSecret: 'other' }, /^gossipSecret: Must begin with/],
    [{ image: 'a'.repeat(513) }, /^image: /],
    [
      { mode: 'render', preset: 'course', image: 'Not An Image' },
      /^image: "Not An Image" is no/,
    ],
    [{ entityRef: 'web' }, /^entityRef: /],
    [
      { entity: { owner: 'group:default/a' } },
      /^entity: Requires the `entityRef`/,
    ],
    [{ mode: 'delete' }, /^mode: /],
    [{ targetPath: '../../etc' }, /^targetPath: Must be a relative path/],
    [{ targetPath: '/etc' }, /^targetPath: Must be a relative path/],
  ])('of Consul is refused with %j', (choices, reason) => {
    expect(() => parseConsulInput({ ...place, ...choices })).toThrow(
      expect.objectContaining({
        name: 'InputError',
        message: expect.stringMatching(reason),
      }),
    );
  });

  it.each([
    [{ replicas: 0 }, /^replicas: /],
    [{ replicas: 51 }, /^replicas: /],
    [{ volume: { type: 'none' } }, /^volume\.type: /],
    [
      { replicas: 2, html: { source: 'inline', pages: { 2: 'x' } } },
      /^html\.pages\.2: There is no replica "2": with 2 replicas/,
    ],
    [
      { html: { source: 'inline', pages: { 0: '<script>x</script>' } } },
      /^html\.pages\.0: The page must not run .* the element `script`/,
    ],
    [
      { html: { source: 'inline', pages: {} } },
      /^html\.pages: There is no page/,
    ],
    [{ html: { source: 'inline', pages: { 0: [1] } } }, /^html\.pages\.0: /],
    [{ html: { source: 'ftp' } }, /^html\.source: /],
    [
      { html: { source: 'git', repository: 'https://u:p@host/a' } },
      /^html\.repository: The repository URL contains a user or password/,
    ],
    [
      { html: { source: 'git', repository: 'https://h/a', ref: '-x' } },
      /^html\.ref: /,
    ],
    [
      { html: { source: 'git', repository: 'https://h/a', depth: 1 } },
      /^html: Unrecognized key/,
    ],
    [
      {
        mode: 'render',
        html: { source: 'git', repository: 'https://h/a', image: 'A B' },
      },
      /^html\.image: "A B" is not a valid image reference/,
    ],
  ])('of nginx is refused with %j', (choices, reason) => {
    expect(() => parseNginxInput({ ...place, ...choices })).toThrow(
      expect.objectContaining({
        name: 'InputError',
        message: expect.stringMatching(reason),
      }),
    );
  });

  it('reports all problems at once', () => {
    const wrong = { servers: 2, minQuorum: 10, namespace: 'C_D' };
    expect(() => parseConsulInput({ ...place, ...wrong })).toThrow(
      /^namespace: .*\nservers: .*\nminQuorum: /,
    );
  });
});

describe('a request', () => {
  const [request] = createCases({ cluster: 'one', namespace: 'course' });

  it('is accepted by the backend for every combination of options', () => {
    for (const each of createCases({ cluster: 'one', namespace: 'course' })) {
      const sent = JSON.parse(JSON.stringify(each));
      expect(parseCreateAppRequest(sent)).toEqual(each);
    }
  });

  it.each([
    ['nothing', undefined],
    ['a list', []],
    ['an unknown field', { ...request, force: true }],
    ['an unknown kind', { ...request, options: { kind: 'redis' } }],
    ['a choice left open', { ...request, options: { kind: 'nginx' } }],
    [
      'an unknown option',
      { ...request, options: { ...request.options, token: 'x' } },
    ],
    ['a place with more', { ...request, ref: { ...request.ref, uid: 'x' } }],
  ])('that is %s is refused', (_, body) => {
    expect(() => parseCreateAppRequest(body)).toThrow(
      expect.objectContaining({ name: 'InputError' }),
    );
  });
});
