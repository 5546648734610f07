import { z } from 'zod/v3';
import { appRefShape, parseInput } from './input';

describe('appRefShape', () => {
  const schema = z.object(appRefShape);
  const cluster = 'arn:aws:eks:eu-west-1:123456789012:cluster/Prod';

  it('ignores surrounding spaces, and the case of Kubernetes names', () => {
    const typed = {
      cluster: ` ${cluster}\n`,
      namespace: 'Shop ',
      name: ' WEB',
    };
    expect(parseInput(schema, typed)).toEqual({
      cluster,
      namespace: 'shop',
      name: 'web',
    });
  });

  it.each(['a b', 'a'.repeat(64), ' '])('refuses the name %j', name => {
    expect(() =>
      parseInput(schema, { cluster, namespace: 'shop', name }),
    ).toThrow(/name: /);
  });
});
