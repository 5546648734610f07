import { APPS, AppUnderTest } from '../AppUnderTest';
import { READ_ONLY_CLUSTER } from '../backend/settings';
import { namespaceOf, refOf, Run } from '../Run';
import { agree, eventually } from '../settle';
import { comparePages } from './compareApp';

/** After a permission error, servers are retried once a minute. */
const WITHIN_MS = 150_000;

/**
 * The probe token for web servers is invalidated early. The plugin's API
 * reports that, and recovers automatically once the file has a new token.
 */
export async function tokenEnded(run: Run): Promise<void> {
  const app = { ...APPS.web, cluster: READ_ONLY_CLUSTER };
  const namespace = namespaceOf(run, app);
  const pagesRead = (situation: string, by: AppUnderTest = app) =>
    run.report.check(`probing token ${situation}: pages`, () =>
      agree(WITHIN_MS, () => comparePages(run, by)),
    );

  await run.allowNarrowProbing(namespace);
  await pagesRead('bound to a Secret');
  await run.endProbeToken();
  await run.report.check('probing token without its Secret: rejected', () =>
    eventually(WITHIN_MS, async () => {
      const { probingOff = 'They are asked.' } = await run.api.app(
        refOf(run, app),
      );
      if (!/rejected the credential/.test(probingOff)) {
        throw new Error(probingOff);
      }
      return probingOff;
    }),
  );
  await pagesRead('of another account', APPS.web);
  await run.renewProbeToken();
  await pagesRead('renewed');
  await run.forbidNarrowProbing(namespace);
}
