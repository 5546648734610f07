import { APPS, AppUnderTest, serversOf } from '../AppUnderTest';
import { refOf, Run } from '../Run';
import { calledHealthy } from '../stages/calledHealthy';
import { consulWhole } from '../stages/consulWhole';
import { repairByPlugin } from '../stages/repairByPlugin';
import { writeKept } from '../stages/writeKept';
import { RepairBench } from './RepairBench';
import { RepairApiDriver } from './RepairApiDriver';

export const REFUSED: AppUnderTest = {
  ...APPS.consulEmptyDir,
  title: 'lost quorum',
  namespace: 'refused',
};

const REQUEST = { repair: 'quorum' } as const;
const RAFT = '/consul/data/raft';

/** More than this run's `maxBackupMiB`. */
const TOO_MUCH_MIB = 40;

/**
 * The repair changes nothing if the survivor's data cannot be backed up, or if
 * Consul would not read peers.json.
 */
export async function quorumRepairRefused(run: Run): Promise<void> {
  const bench = await RepairBench.open(run, REFUSED);
  const ref = refOf(run, REFUSED);
  const desk = new RepairApiDriver(run, ref);
  try {
    const isKept = await writeKept(run, bench.namespace, ['consul-0']);
    await bench.loseTwo();
    const { containerId } = await bench.target('consul-0');
    const shell = (script: string) =>
      run.kubectl.mustExec(bench.namespace, 'consul-0', ['sh', '-c', script]);
    /**
     * Breaks something, checks that the repair stops at its first step, and
     * fixes it.
     */
    const stops = (name: string, spoil: string, words: RegExp, mend: string) =>
      bench.check(`no repair with ${name}`, async () => {
        const plan = await desk.planned(REQUEST);
        await shell(spoil);
        try {
          const repair = await desk.approve(REQUEST, plan);
          const { state, why = '' } = await desk.ended(repair);
          const now = await bench.target('consul-0');
          if (now.containerId !== containerId) throw new Error('It restarted.');
          if (state !== 'stopped' || !words.test(why)) {
            throw new Error(`${state}: ${why}`);
          }
          return why;
        } finally {
          await shell(mend);
        }
      });
    await stops(
      'peers.info missing',
      `mv ${RAFT}/peers.info /tmp/peers.info`,
      /peers\.info/,
      `mv /tmp/peers.info ${RAFT}/peers.info`,
    );
    await stops(
      'no space for the backup',
      `dd if=/dev/urandom of=${RAFT}/large bs=1M count=${TOO_MUCH_MIB}`,
      /exceeds 32 MiB compressed\. Raise statefulApps\.repair\.maxBackupMiB/,
      `rm ${RAFT}/large`,
    );
    await bench.check(
      'repaired once all is right, while clients write',
      async () => {
        const { seconds, said } = await repairByPlugin(run, ref);
        await consulWhole(run, REFUSED);
        await isKept(serversOf(REFUSED));
        await calledHealthy(run.api, ref, 120_000);
        return `clients write again after ${seconds.toFixed(1)} s; ${said}`;
      },
    );
  } finally {
    await bench.close();
  }
}
