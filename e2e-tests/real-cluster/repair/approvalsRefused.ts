import { AppUnderTest } from '../AppUnderTest';
import { namespaceOf, refOf, Run } from '../Run';
import { consulWhole } from '../stages/consulWhole';
import { RepairApiDriver } from './RepairApiDriver';

const REQUEST = { repair: 'restart-pod', ordinal: 2 } as const;

/**
 * Refusals that need no broken cluster. An approval changes nothing if it is
 * too late, comes second, lacks permission or meets a rollout.
 */
export async function approvalsRefused(
  run: Run,
  app: AppUnderTest,
): Promise<void> {
  const desk = new RepairApiDriver(run, refOf(run, app));
  const kubectl = (...words: string[]) =>
    run.kubectl.run(['--namespace', namespaceOf(run, app), ...words]);
  const check = (name: string, look: () => Promise<string>) =>
    run.report.check(`${app.title}, repair refused: ${name}`, look);
  await consulWhole(run, app);
  const pods = async () => {
    const all = await run.kubectl.get([
      ...['--namespace', namespaceOf(run, app), 'pods'],
    ]);
    return all.map(({ metadata }) => metadata.uid).join();
  };
  const before = await pods();

  await check('an expired plan', async () => {
    const plan = await desk.planned(REQUEST);
    const expiresAt = new Date(Date.now() - 1000).toISOString();
    const approval = desk.approve(REQUEST, { ...plan, expiresAt });
    return desk.denied(approval, /409 .*expired/);
  });

  await check('an account without rights', async () => {
    const binding = `rolebinding/${run.prefix}-repair`;
    await kubectl('delete', binding);
    try {
      const approval = desk.approve(REQUEST, await desk.planned(REQUEST));
      return await desk.denied(approval, /409 .*leases.*Nothing was changed/);
    } finally {
      await run.allowRepairing(namespaceOf(run, app));
    }
  });

  await check('nothing was changed so far', async () => {
    if ((await pods()) !== before) throw new Error('There are other pods.');
    return 'the same pods';
  });

  await check('all but one of five at once', async () => {
    const plan = await desk.planned(REQUEST);
    const approvals = Array.from({ length: 5 }, () =>
      desk.approve(REQUEST, plan),
    );
    const results = await Promise.allSettled(approvals);
    const begun = results.flatMap(result =>
      result.status === 'fulfilled' ? [result.value] : [],
    );
    const late = approvals[results.findIndex(it => it.status === 'rejected')];
    if (begun.length !== 1) throw new Error(`${begun.length} have begun.`);
    const words = await desk.denied(
      late,
      /409 .*(already being repaired|has changed because)/,
    );
    await desk.done(begun[0]);
    return words;
  });

  await check('a rolling update', async () => {
    await kubectl('rollout', 'restart', `statefulset/${app.statefulSet}`);
    return desk.refusal(REQUEST, 'NobodyElseActs');
  });
  await consulWhole(run, app);
}
