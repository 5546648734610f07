import { APPS } from '../AppUnderTest';
import { NARROW_CLUSTER } from '../backend/settings';
import { refOf, Run } from '../Run';
import { eventually } from '../settle';

/**
 * The resource that the narrow ServiceAccount cannot read; see `accounts.ts`.
 */
export const FORBIDDEN = 'persistentvolumeclaims';

/**
 * If the ServiceAccount cannot list PVCs, they are shown as unknown and
 * everything else is present.
 */
export async function forbiddenKinds(run: Run): Promise<void> {
  const app = { ...APPS.web, cluster: NARROW_CLUSTER };
  await run.report.check('claims forbidden: only they are unknown', () =>
    eventually(20_000, async () => {
      const view = await run.api.app(refOf(run, app));
      const missing = view.notLive.map(
        ({ resource, state, missingVerb }) =>
          `${resource} ${state}, may not ${missingVerb}`,
      );
      const expected = `${FORBIDDEN} forbidden, may not list`;
      if (missing.join('; ') !== expected) {
        throw new Error(`ours ${missing.join('; ') || 'all live'}`);
      }
      return expected;
    }),
  );
  await run.report.check(
    'claims forbidden: no verdict on volumes',
    async () => {
      const view = await run.api.app(refOf(run, app));
      for (const { name, volumes, pod } of view.identities) {
        const volume = volumes.find(each => each.name === app.data.name);
        if (volume?.survival !== 'unknown' || !pod?.ready) {
          throw new Error(
            `${name}: pod ready=${pod?.ready}, volume ${volume?.survival}`,
          );
        }
        return volume.sentence;
      }
      throw new Error('There are no identities.');
    },
  );
}
