import { ConsulProbe, Evidence } from '../../common';
import { AssessContext } from '../context';
import { serverContainer, timeSince } from '../contextQueries';
import { evidence } from '../evidence';
import { isReady } from '../identityState';
import { THRESHOLDS } from '../thresholds';
import { dnsView, resolvesOnceReady } from '../views/identityViews';
import { ConsulFinding } from './assessConsul';
import { joinFix, JoinTarget, joinTargets } from './joinTargets';
import { ServerView } from './serverView';

/** A host that cannot be checked from here gets one more attempt at the default `retry-interval`. */
const THREE_ATTEMPTS_MS = 65_000;

/** Why servers do not form or join a cluster, and the fix. */
export interface JoinCause {
  sentence: string;
  fix: string;
  evidence: Evidence[];
  /** Whether `consul join` gets the server in without a restart. */
  canJoinByHand?: boolean;
}

/** Whether a server has run long enough to have joined. */
export function hasHadTimeToJoin(
  context: AssessContext,
  { slot, probe }: ServerView,
  limitMs: number = THRESHOLDS.misconfigured,
): boolean {
  const { startedAt } = serverContainer(context, slot) ?? {};
  const ranMs =
    (timeSince(context, startedAt) ?? 0) - (timeSince(context, probe.at) ?? 0);
  return ranMs > limitMs;
}

/** Whether a server has never met another one. A network partition leaves failed members instead. */
export function isIsolated({ probe }: ServerView): boolean {
  return probe.members?.filter(({ role }) => role === 'server').length === 1;
}

/** One value of `agent/self` as evidence. */
export function selfFact(
  { slot, probe }: ServerView,
  field: string,
  value: unknown,
): Evidence {
  return evidence(
    `Consul/${slot.name}`,
    `/v1/agent/self ${field}`,
    value,
    probe.at,
  );
}

const encryption = ({ config }: ConsulProbe) =>
  config?.encrypt === undefined
    ? undefined
    : (config.encrypt && 'enabled') || 'disabled';

/** Settings that must differ between servers, or must be equal. */
const RULES: ReadonlyArray<{
  what: string;
  must: 'differ' | 'match';
  read: (probe: ConsulProbe) => string | undefined;
  fix: string;
}> = [
  {
    what: 'node ID',
    must: 'differ',
    read: probe => probe.nodeId,
    fix: 'Give each server its own node ID: remove -node-id, set -disable-host-node-id, and do not share or copy the file node-id in the data directory.',
  },
  {
    what: 'node name',
    must: 'differ',
    read: probe => probe.nodeName,
    fix: 'Give each server its own name: remove -node, or set it to the name of the pod.',
  },
  {
    what: 'datacenter',
    must: 'match',
    read: probe => probe.datacenter,
    fix: 'Set the same datacenter on all servers.',
  },
  {
    what: 'gossip encryption',
    must: 'match',
    read: encryption,
    fix: 'Give all servers the same gossip key. A keyring in the data directory (serf/local.keyring) overrides the configured key.',
  },
];

/** A setting of a server that keeps the other servers from accepting it. */
export function findConflict(
  own: ServerView,
  others: readonly ServerView[],
): JoinCause | undefined {
  const { address = '' } = own.probe;
  if (others.length > 0 && /^(127\.|::1$)/.test(address)) {
    return {
      sentence: `${own.slot.name} advertises ${address}, which other pods cannot reach.`,
      fix: "Set -bind and -advertise to the pod's IP.",
      evidence: [selfFact(own, 'address', address)],
    };
  }
  for (const { what, must, read, fix } of RULES) {
    const value = read(own.probe);
    const other = others.find(({ probe }) => {
      const its = read(probe);
      return its !== undefined && (its === value) === (must === 'differ');
    });
    if (value === undefined || !other) continue;
    const its = read(other.probe);
    return {
      sentence:
        must === 'differ'
          ? `${own.slot.name} and ${other.slot.name} have the same ${what}, ${value}.`
          : `The ${what} is ${value} on ${own.slot.name} and ${its} on ${other.slot.name}.`,
      fix,
      evidence: [selfFact(own, what, value), selfFact(other, what, its)],
    };
  }
  return undefined;
}

type Reason = Omit<JoinCause, 'evidence'>;

function whyNotDiscovered(
  context: AssessContext,
  { slot }: ServerView,
): Reason | undefined {
  const { set, slots } = context;
  const joins = set.app.consul?.joins ?? [];
  if (joins.length > 0 && joins.every(it => it.namespace !== set.namespace)) {
    return {
      sentence: `retry-join looks for pods in namespace ${joins[0].namespace}, but the servers run in ${set.namespace}.`,
      fix: `Add namespace="${set.namespace}" to retry-join.`,
    };
  }
  const others = slots.flatMap(it => (it !== slot && it.pod ? [it.pod] : []));
  if (others.length === 0 || others.some(isReady)) return undefined;
  return {
    sentence:
      'retry-join with provider=k8s finds only ready pods, and no other server is ready.',
    fix: 'Use a readiness probe that does not need a leader, or join through a headless Service with publishNotReadyAddresses: true.',
  };
}

/** `undefined` if the entry may lead to another server. */
function whyUseless(
  context: AssessContext,
  own: ServerView,
  { type, address, pod }: JoinTarget,
): Reason | undefined {
  const { set, slots } = context;
  if (type === 'unknown') return undefined;
  if (type === 'discovery') return whyNotDiscovered(context, own);
  if (type === 'outside') {
    if (!hasHadTimeToJoin(context, own, THREE_ATTEMPTS_MS)) return undefined;
    return {
      sentence: `retry-join names ${address}, which is neither a pod of this StatefulSet nor its governing Service, and no server has been joined there.`,
      fix: `Check that name, the gossip key and the network path. If the servers are meant to join each other: ${joinFix(context)}`,
    };
  }
  const port = Number(/:(\d+)$/.exec(address)?.[1]);
  const gossipPort = own.probe.members?.find(it => it.role === 'server')?.port;
  if (port && gossipPort && port !== gossipPort) {
    return {
      sentence: `retry-join names ${address}, but the gossip port is ${gossipPort}.`,
      fix: `Use port ${gossipPort} in retry-join.`,
    };
  }
  if (type === 'misnamed') {
    return {
      sentence: `retry-join names ${address}, but the DNS name of that pod is ${pod}.${set.serviceName}.`,
      fix: joinFix(context),
    };
  }
  const targets = slots.filter(
    it => it !== own.slot && it.pod && (!pod || it.name === pod),
  );
  const names = targets.map(it => dnsView(context, it));
  if (names.length === 0 || names.some(it => it.resolvable !== 'no'))
    return undefined;
  const { why } = names[0];
  return resolvesOnceReady(context, targets[0])
    ? {
        sentence: `retry-join names ${address}, which does not resolve: Service ${set.serviceName} publishes only ready pods, and the servers are not ready.`,
        fix: `Set publishNotReadyAddresses: true on Service ${set.serviceName}.`,
      }
    : {
        sentence: `retry-join names ${address}, which does not resolve. ${why}`,
        fix: `Create or correct the headless Service ${set.serviceName}, so that it selects the pods.`,
      };
}

/** Why the `retry-join` of a server leads to no other server. */
export function diagnoseIsolation(
  context: AssessContext,
  own: ServerView,
): JoinCause | undefined {
  const { name } = own.slot;
  const targets = joinTargets(context, own.slot);
  if (!targets) return undefined;
  const addresses = targets.map(({ address }) => address).join(', ');
  const found = {
    evidence: [selfFact(own, 'retry-join', addresses || 'not set')],
    canJoinByHand: true,
  };
  const others = targets.filter(({ pod }) => pod !== name);
  if (others.length === 0) {
    return {
      sentence: addresses
        ? `The retry-join of ${name} names only itself (${addresses}).`
        : `${name} has no retry-join.`,
      fix: joinFix(context),
      ...found,
    };
  }
  const reasons = others.map(target => whyUseless(context, own, target));
  return reasons.every(Boolean) ? { ...reasons[0]!, ...found } : undefined;
}

/**
 * Whether empty servers do not come to form a cluster, though as many of them
 * have run for minutes as wait for each other. Where one is missing or has just
 * started, the others wait for it.
 */
export function failsToForm(
  context: AssessContext,
  { views, empty }: ConsulFinding,
): boolean {
  if (!empty) return false;
  const { replicas, app } = context.set;
  const ages = views
    .map(({ slot }) => {
      const { startedAt } = serverContainer(context, slot) ?? {};
      return timeSince(context, startedAt) ?? 0;
    })
    .sort((a, b) => b - a);
  const last = ages[(app.bootstrapExpect ?? replicas) - 1] ?? 0;
  return last > THRESHOLDS.notInRaft;
}
