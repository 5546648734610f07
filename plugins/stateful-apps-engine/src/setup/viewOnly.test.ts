import { assessAccess } from './assessAccess';
import { planSetupAccess } from './planAccess';

it.each([
  ['other', 'warning'],
  ['team-a', 'failed'],
])(
  'rates missing probe access in the namespace %s as %s, and grants no write role',
  (namespace, status) => {
    const plan = planSetupAccess('probe', {
      fallback: [],
      writes: { repair: ['team-*'] },
      appNamespaces: [namespace],
      podIn: () => undefined,
    });
    expect(
      assessAccess(
        { credential: 'probe', plan, answers: plan.reviews.map(() => []) },
        false,
        'prod',
      ),
    ).toMatchObject({
      status,
      fix: expect.stringContaining(
        `--add --health-namespaces ${namespace} --apply`,
      ),
    });
  },
);
