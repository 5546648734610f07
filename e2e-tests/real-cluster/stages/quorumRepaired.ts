import { AppUnderTest, serversOf } from '../AppUnderTest';
import { namespaceOf, refOf, Run } from '../Run';
import { RepairApiDriver } from '../repair/RepairApiDriver';
import { placeLeader } from '../scenarios/placeLeader';
import { eventually } from '../settle';
import { consulWhole, makeWhole } from './consulWhole';
import { repairByExpert } from './repairByExpert';
import { repairByPlugin } from './repairByPlugin';
import { Repaired } from './Repaired';
import { writeKept } from './writeKept';
import { writeUnheard } from './writeUnheard';

const SECOND = 1000;

/** Which servers go by force, with their claims where they have some. */
export interface Loss {
  survivors: readonly string[];
  lost: readonly string[];
  isLeaderLost: boolean;
}

/** Who repairs it. */
export type Repairer = 'plugin' | 'expert';

/** A cluster that has lost its quorum is repaired while clients go on writing. */
export async function quorumRepaired(
  run: Run,
  app: AppUnderTest,
  { survivors, lost, isLeaderLost }: Loss,
  by: Repairer,
): Promise<Repaired> {
  const namespace = namespaceOf(run, app);
  const ref = refOf(run, app);
  const remove = (kind: string, names: string[], ...options: string[]) =>
    run.kubectl.run(['-n', namespace, 'delete', kind, ...names, ...options]);
  const leaderPlaced = () =>
    placeLeader(
      run,
      namespace,
      ({ metadata }) => lost.includes(metadata.name) === isLeaderLost,
    );

  await makeWhole(run, app);
  await leaderPlaced();
  const kept = [await writeKept(run, namespace, survivors)];
  if (app.data.source === 'persistentVolumeClaim') {
    await remove(
      'persistentvolumeclaim',
      lost.map(pod => `data-${pod}`),
      '--wait=false',
    );
  }
  // Where Consul's guide has the data saved, it leaves out what was not applied.
  if (by === 'plugin' && !isLeaderLost) {
    const isKept = await eventually(180 * SECOND, async () => {
      await leaderPlaced();
      return writeUnheard(run, app, survivors, lost);
    });
    kept.push(isKept);
  }
  await remove('pod', [...lost], '--force', '--grace-period=0');

  // A lost server that has yet to end would take a survivor back into its raft, whoever repairs it.
  await new RepairApiDriver(run, ref).planned({ repair: 'quorum' });
  const repaired =
    by === 'plugin'
      ? await repairByPlugin(run, ref)
      : await repairByExpert(run, ref, survivors);
  await consulWhole(run, app);
  for (const isKept of kept) await isKept(serversOf(app));
  await eventually(120 * SECOND, async () => {
    const { verdict } = await run.api.app(ref);
    // Nobody tells our API that the new cluster has the data of the old one.
    if (verdict.reason === 'RecreatedEmpty' && by === 'expert') {
      await run.kubectl.script(verdict.next!.command!);
    }
    if (verdict.state !== 'healthy') throw new Error(verdict.sentence);
  });
  return repaired;
}
