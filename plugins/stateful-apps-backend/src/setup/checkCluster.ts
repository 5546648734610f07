import { SetupCredential } from '@stateful-apps/backstage-plugin-common/internal';
import {
  Gateway,
  GatewayCluster,
  MemberOutcome,
} from '@stateful-apps/backstage-plugin-node';
import {
  planSetupAccess,
  SetupClusterFacts,
  SetupCredentialFacts,
  SetupFailure,
  SetupPodRequest,
  SetupScope,
} from '@stateful-apps/engine/setup';
import { mapLimited } from '../lib/async';
import { Clock } from '../lib/clock';
import { ProbeTarget, probeTargets } from '../probe/probeTargets';
import { AppRecord, AppStore } from '../status/AppStore';
import { ClusterDirectory, InputsSource } from '../status/sources';
import { checkConsulApps, ConsulCheckOptions } from './checkConsulApps';
import { TimeBudget } from './limits';

/** Several pods are tried, so that one on a dead node does not fail the path. */
const PODS_PER_NAMESPACE = 3;
const CONCURRENT_NAMESPACES = 4;
const POD_TIMEOUT_MS = 5_000;
const MAX_BYTES = 1024 * 1024;

export interface ClusterCheckOptions extends ConsulCheckOptions {
  gateway: Gateway;
  clock: Clock;
  store: Pick<AppStore, 'records'>;
  clusters: Pick<ClusterDirectory, 'status'> & InputsSource;
}

/** Tests the credentials, RBAC permissions and pods of one cluster. Never rejects. */
export async function checkCluster(
  options: ClusterCheckOptions,
  {
    name,
    probe,
    nodeStats,
    prometheusService,
    snapshotTokenApps = [],
    chartSecretNamespaces,
    expiringTokens = [],
  }: GatewayCluster,
  configured: Pick<
    SetupScope,
    | 'watched'
    | 'fallback'
    | 'writes'
    | 'createNamespaces'
    | 'schedulesSnapshots'
  >,
  budget: TimeBudget,
): Promise<SetupClusterFacts> {
  const apps = appsByNamespace(options, name);
  const targets = new Map<string, ProbeTarget[]>();
  const targetsIn = (namespace: string) => {
    if (!targets.has(namespace)) {
      targets.set(namespace, findTargets(options, apps.get(namespace) ?? []));
    }
    return targets.get(namespace)!;
  };
  const scope: SetupScope = {
    ...configured,
    kubeletStats: nodeStats === true,
    prometheusService,
    tokenNamespaces: snapshotTokenApps.map(app => app.split('/')[0]),
    chartSecretNamespaces,
    appNamespaces: [...apps.keys()],
    podIn(namespace) {
      const [target] = targetsIn(namespace);
      return target && { ...target.endpoint, name: target.pod };
    },
  };
  const writes = (['create', 'repair', 'backup'] as const).filter(
    credential => configured.writes[credential],
  );
  const lifetimeOf = (credential: string) =>
    expiringTokens.find(it => it.credential === credential);
  const [credentials, paths, consulApps] = await Promise.all([
    Promise.all(
      (['read', 'probe', ...writes] as const).map(credential =>
        checkCredential(options, { cluster: name, credential }, scope, budget),
      ),
    ),
    mapLimited(
      planSetupAccess('probe', scope).namespaces,
      CONCURRENT_NAMESPACES,
      async namespace => ({
        namespace,
        requests: await Promise.all(
          targetsIn(namespace).map(it => requestPod(options, it, budget)),
        ),
      }),
    ),
    checkConsulApps(
      options,
      [...apps.values()].flat(),
      configured.writes,
      budget,
    ),
  ]);
  return {
    name,
    type: 'checked',
    hasProbeToken: probe === 'own-credential',
    credentials: credentials.map(facts => ({
      ...facts,
      lifetime: lifetimeOf(facts.credential),
    })),
    prometheusToken: lifetimeOf('prometheus'),
    paths,
    ...consulApps,
    watch: options.clusters.status(name),
  };
}

async function checkCredential(
  { setupGateway, clock }: ClusterCheckOptions,
  ref: { cluster: string; credential: SetupCredential },
  scope: SetupScope,
  budget: TimeBudget,
): Promise<SetupCredentialFacts> {
  const { credential } = ref;
  const plan = planSetupAccess(credential, scope);
  const facts: SetupCredentialFacts = { credential, plan, answers: [] };
  const sentAt = clock.now();
  const identity = await budget.attempt(signal =>
    setupGateway.identify(ref, signal),
  );
  if (identity.failure) return { ...facts, failure: identity.failure };
  const { date, ...user } = identity.value;
  Object.assign(facts, user);
  if (date) facts.clocks = { date, sentAt, receivedAt: clock.now() };
  for (const review of plan.reviews) {
    const { value, failure } = await budget.attempt(
      signal => setupGateway.reviewAccess(ref, review, signal),
      // A review is many requests, and the gateway limits the time of each.
      Infinity,
    );
    if (failure) return { ...facts, reviewFailure: failure };
    facts.answers.push(value);
  }
  return facts;
}

/** The apps that are probed. Consul comes first, because only some namespaces are checked. */
function appsByNamespace(
  { store }: ClusterCheckOptions,
  cluster: string,
): Map<string, AppRecord[]> {
  const records = [...store.records()].filter(
    ({ view }) => view.ref.cluster === cluster,
  );
  const apps = new Map<string, AppRecord[]>();
  for (const kind of ['consul', 'web']) {
    for (const record of records) {
      const { app } = record.statefulSet;
      if ((app.candidate ?? app).kind !== kind) continue;
      const { namespace } = record.view.ref;
      if (!apps.has(namespace)) apps.set(namespace, []);
      apps.get(namespace)!.push(record);
    }
  }
  return apps;
}

/** The first running pod of each app, then the others. */
function findTargets(
  { clusters }: ClusterCheckOptions,
  records: AppRecord[],
): ProbeTarget[] {
  const perApp: ProbeTarget[][] = [];
  for (const { view, statefulSet } of records) {
    const pods = clusters.inputsOf(view.ref)?.pods ?? [];
    const targets = probeTargets(view.ref, statefulSet, pods);
    if (targets.length > 0) perApp.push(targets);
    if (perApp.length === PODS_PER_NAMESPACE) break;
  }
  return [
    ...perApp.map(([first]) => first),
    ...perApp.flatMap(targets => targets.slice(1)),
  ].slice(0, PODS_PER_NAMESPACE);
}

async function requestPod(
  { gateway }: ClusterCheckOptions,
  { ref, kind, pod, podUid, endpoint }: ProbeTarget,
  budget: TimeBudget,
): Promise<SetupPodRequest> {
  const { scheme, port, tlsPort, serverName, path } = endpoint;
  const { value, failure } = await budget.attempt(signal =>
    gateway.askMember({
      ...{ cluster: ref.cluster, namespace: ref.namespace, app: ref.name },
      ...{ pod, uid: podUid, scheme, port, tlsPort, serverName, path },
      // With ACLs, agent/self takes another path: a tunnel that carries the token.
      operations:
        kind === 'consul'
          ? ['consul-status-leader', 'consul-agent-self']
          : ['web-page'],
      timeoutMs: POD_TIMEOUT_MS,
      maxBytes: MAX_BYTES,
      signal,
    }),
  );
  if (failure) return { pod, port, failure };
  const [open, guarded] = value;
  const isRefused =
    kind === 'consul' && !(guarded instanceof Error) && guarded.status === 403;
  return {
    pod,
    port,
    failure: failureOf(open),
    tokenFailure: isRefused
      ? { message: 'Consul refused GET /v1/agent/self (403).' }
      : failureOf(guarded),
  };
}

function failureOf(outcome?: MemberOutcome): SetupFailure | undefined {
  // A response that is too large has still arrived.
  if (!(outcome instanceof Error) || outcome.reason === 'too-large') {
    return undefined;
  }
  return { reason: outcome.reason, message: outcome.message };
}
