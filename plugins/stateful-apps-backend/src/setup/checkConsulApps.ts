import { matchesNamespace } from '@stateful-apps/backstage-plugin-common/internal';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { usesAcls } from '@stateful-apps/engine/operations';
import {
  SetupAppFacts,
  SetupScope,
  SetupTrial,
} from '@stateful-apps/engine/setup';
import { chartAccessFix } from '@stateful-apps/engine/status';
import { BackupGateway } from '../gateway/BackupGatewayClient';
import { SetupGateway } from '../gateway/SetupGatewayClient';
import { mapLimited } from '../lib/async';
import { currentServers } from '../operations/actions/servers';
import { ProbeTarget, probeTargets } from '../probe/probeTargets';
import { AppRecord } from '../status/AppStore';
import { InputsSource } from '../status/sources';
import { TimeBudget } from './limits';

/** Each app costs Consul a snapshot, so a run tests only so many per cluster. */
const MAX_APPS = 20;
const CONCURRENT_APPS = 4;
const SERVERS_PER_APP = 3;

export interface ConsulCheckOptions {
  setupGateway: SetupGateway;
  repairGateway: Pick<RepairGateway, 'run'>;
  backupGateway: BackupGateway;
  clusters: InputsSource;
}

/** Tries what repairs and backups of Consul apps will need. Changes nothing, and never rejects. */
export async function checkConsulApps(
  options: ConsulCheckOptions,
  records: AppRecord[],
  writes: SetupScope['writes'],
  budget: TimeBudget,
): Promise<{ apps: SetupAppFacts[]; omittedApps: string[] }> {
  const all = records
    .filter(it => it.view.kind === 'consul' && it.statefulSet.replicas > 0)
    .map(record => {
      const { ref } = record.view;
      const inputs = options.clusters.inputsOf(ref);
      const isIn = (list: readonly string[] = []) =>
        matchesNamespace(list, ref.namespace);
      return {
        app: `${ref.namespace}/${ref.name}`,
        usesAcls: inputs !== undefined && usesAcls(inputs),
        chartFix: inputs && chartAccessFix(inputs),
        isRepaired: isIn(writes.repair),
        isBackedUp: isIn(writes.backup),
        servers: probeTargets(ref, record.statefulSet, inputs?.pods ?? []),
      };
    })
    .filter(it => it.usesAcls || it.isRepaired || it.isBackedUp)
    .sort((a, b) => a.app.localeCompare(b.app));
  const { setupGateway, backupGateway } = options;
  const apps = await mapLimited(
    all.slice(0, MAX_APPS),
    CONCURRENT_APPS,
    async ({ isRepaired, isBackedUp, servers, ...facts }) => {
      const [tokens, repair, snapshot] = await Promise.all([
        tryServers(
          servers,
          budget,
          (server, signal) =>
            setupGateway.consulTokens(server, { test: true, signal }),
          // A server that has just started knows no token yet.
          result => result.tokens.every(({ refusal }) => !refusal),
        ),
        isRepaired ? tryCommands(options, servers, budget) : undefined,
        isBackedUp
          ? // The attempt's end aborts the signal, which discards the snapshot.
            tryServers(servers, budget, async (server, signal) => {
              await backupGateway.openSnapshot(server, { stale: true, signal });
            })
          : undefined,
      ]);
      return { ...facts, tokens, repair, snapshot };
    },
  );
  return { apps, omittedApps: all.slice(MAX_APPS).map(({ app }) => app) };
}

/** Tries one server after another, so that a broken one does not fail the setup. */
async function tryServers<T>(
  servers: ProbeTarget[],
  budget: TimeBudget,
  step: (server: ProbeTarget, signal: AbortSignal) => Promise<T>,
  isFinal: (value: T) => boolean = () => true,
): Promise<SetupTrial<T>> {
  let first: SetupTrial<T> | undefined;
  for (const server of servers.slice(0, SERVERS_PER_APP)) {
    const { value, failure } = await budget.attempt(signal =>
      step(server, signal),
    );
    const trial = { pod: server.pod, value, failure };
    if (!failure && isFinal(value)) return trial;
    // An answer is worth more than an earlier server's silence.
    if (!first || (first.failure && !failure)) first = trial;
  }
  return first ?? {};
}

async function tryCommands(
  { repairGateway, clusters }: ConsulCheckOptions,
  servers: ProbeTarget[],
  budget: TimeBudget,
): Promise<SetupAppFacts['repair']> {
  const run =
    (command: 'read-pid' | 'read-restore-facts') =>
    async ({ ref, pod }: ProbeTarget, signal: AbortSignal) => {
      const inputs = () => clusters.inputsOf(ref);
      const target = currentServers({ run: { ref }, inputs }).find(
        it => it.pod === pod,
      );
      if (!target) throw new Error('The pod is not running.');
      const { exitCode, stderr } = await repairGateway.run(
        target,
        { command },
        { signal },
      );
      if (exitCode !== 0) throw new Error(stderr || `Exit code ${exitCode}.`);
    };
  const exec = await tryServers(servers, budget, run('read-pid'));
  if (!exec.pod || exec.failure) return { exec };
  const working = servers.filter(({ pod }) => pod === exec.pod);
  return {
    exec,
    restore: await tryServers(working, budget, run('read-restore-facts')),
  };
}
