import { APPS, AppUnderTest } from '../AppUnderTest';
import { namespaceOf, READ_ONLY_CLUSTER, refOf, Run } from '../Run';
import { agree, eventually } from '../settle';
import { comparePages } from './compareApp';

/** Servers that may not be asked are tried once a minute. */
const WITHIN_MS = 150_000;

/** The token by which web servers are asked ends before its time: our API says so, and goes on by itself once the file has a new one. */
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
