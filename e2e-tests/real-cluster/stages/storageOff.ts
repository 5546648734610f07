import { AppUnderTest, APPS } from '../AppUnderTest';
import { disturb } from '../cluster/disturb';
import { failuresOf, namespaceOf, refOf, Run } from '../Run';
import { agree, eventually } from '../settle';
import { applyApp, rolledOut } from './applyApps';
import { claimsHaveClass } from './claimsHaveClass';
import { compareObjects } from './compareApp';
import { byRolesAlone } from './readOnly';
import { steady } from './steady';

const SECOND = 1000;

/**
 * An app requires PVCs on a cluster that gets its storage provisioner only
 * later.
 */
export async function storageOff(run: Run): Promise<void> {
  const app = { ...APPS.web, title: 'storage off', namespace: 'unstored' };
  const namespace = namespaceOf(run, app);
  await run.report.check('storage off, and on again', async () => {
    const tool = failuresOf(run);
    await disturb(
      async () => {
        await tool.storage('off');
        await applyApp(run.kubectl, namespace, app);
        await run.allowProbing(namespace);
        for (const each of [app, byRolesAlone(app)]) {
          await run.report.check(`${each.title}: set, pods and volumes`, () =>
            agree(20 * SECOND, () => compareObjects(run, each)),
          );
          await run.report.check(
            `${each.title}: claims say why they wait`,
            () => eventually(20 * SECOND, () => whyPending(run, each)),
          );
        }
      },
      () => tool.storage('on'),
    );
    // The scheduler may retry an unschedulable pod only after five minutes. A
    // replacement is scheduled at once, and its PVC has a StorageClass by then.
    await eventually(60 * SECOND, () => claimsHaveClass(run, namespace));
    await run.kubectl.run(['--namespace', namespace, 'delete', 'pod', '--all']);
    await rolledOut(run.kubectl, namespace, app);
    await steady(run, app, 'storage on again');
  });
}

async function whyPending(run: Run, app: AppUnderTest): Promise<string> {
  const { identities } = await run.api.app(refOf(run, app));
  const claim = identities[0].volumes.find(
    ({ name }) => name === app.data.name,
  )?.claim;
  if (claim?.phase !== 'Pending' || !claim.why) {
    throw new Error(
      `phase ${claim?.phase ?? 'none'}, reason ${claim?.why ?? 'none'}`,
    );
  }
  return claim.why;
}
