import {
  Evidence,
  execCommand,
  listNames,
  patchSpecCommand,
  RECOVERY_GUIDE_URL,
  shellCommand,
} from '../../../../common';
import { failedCreate } from '../../../../status/checks/identity/podLifecycle';
import {
  canCorrectExpect,
  templateWithoutCount,
} from '../../../../status/consul/bootstrapExpect';
import { EMPTY_CLUSTER_FIX } from '../../../../status/consul/chartAccess';
import { lacksBootstrapToken } from '../../../../status/consul/helmChart';
import { outsideJoins } from '../../../../status/consul/joinTargets';
import { keepsRaftData } from '../../../../status/consul/keepsData';
import { serverContainer } from '../../../../status/contextQueries';
import { evidence } from '../../../../status/evidence';
import { isReady, restartsAfterExit } from '../../../../status/identityState';
import { locateData } from '../../../../status/volumes/dataLocation';
import { showStatefulSetCommand } from '../../../facts/commands';
import { RepairFacts } from '../../../facts/RepairFacts';
import { Guard } from '../../../judge/prechecks/Guard';
import { nextRevision } from '../../../judge/prechecks/startBlockers';
import { usesAcls } from '../../../steps/aclPermissions';
import { describeMissingNodes } from '../missingNodes';
import { drainedPods } from './drains';

type Result = NonNullable<ReturnType<Guard['check']>>;

/**
 * With `OnDelete`, a template change takes effect only when pods are deleted. A
 * rebuild deletes all pods and the last copy of the data, so it must not try
 * out a new template. Each pod must return unchanged, or with a revision that a
 * responding server already runs.
 *
 * @returns `undefined` if they all do.
 */
function changedTemplate({
  context: { set, slots, inputs },
  survivors: [best],
  newcomers,
}: RepairFacts): Result | undefined {
  const kept = slots.find(({ ordinal }) => ordinal === best.ordinal)?.pod;
  const templateOf = (revision?: string) =>
    templateWithoutCount(inputs, revision) ?? revision;
  const tried = new Set(
    slots.flatMap(({ pod, name }) =>
      pod && (pod === kept || newcomers.includes(name))
        ? [templateOf(pod.revision)]
        : [],
    ),
  );
  const changed = slots.flatMap(({ role, pod, ordinal }) => {
    const next = nextRevision(set, ordinal);
    const isSame = next === pod?.revision || tried.has(templateOf(next));
    return role === 'replica' && pod && next && !isSame ? [pod] : [];
  });
  if (changed.length === 0) return undefined;
  const names = listNames(changed.map(({ name }) => name));
  const before = inputs.controllerRevisions.find(
    ({ name }) => name === kept?.revision,
  );
  return {
    outcome: 'fail',
    sentence: `${names} would be recreated from a different pod template, which is not known to work. Roll back to the template of ${best.name} first, and reapply the change after the repair.`,
    evidence: changed.map(({ name, revision }) =>
      evidence(`Pod/${name}`, 'controller-revision-hash', revision),
    ),
    command: before
      ? shellCommand`kubectl -n ${set.namespace} rollout undo statefulset/${set.name} --to-revision=${before.revision}`
      : showStatefulSetCommand(set),
  };
}

/**
 * Why the missing servers are not running, such as an exhausted quota or a
 * failed image pull.
 */
function describeAbsentServers({
  context,
  survivors,
  newcomers,
}: Pick<RepairFacts, 'context' | 'survivors' | 'newcomers'>): Evidence[] {
  const running = new Set([...survivors.map(it => it.name), ...newcomers]);
  return context.slots.flatMap(({ role, name, pod }) => {
    if (role !== 'replica' || running.has(name)) return [];
    const failure = pod ? undefined : failedCreate(context, name);
    if (failure) {
      const { message, lastTimestamp } = failure;
      return [
        evidence(`Event/${failure.name}`, 'message', message, lastTimestamp),
      ];
    }
    const containers = pod?.containers ?? [];
    return containers.flatMap(({ state, reason = '', message }) =>
      state === 'waiting'
        ? [evidence(`Pod/${name}`, reason || state, message ?? '')]
        : [],
    );
  });
}

/**
 * After a scale-up with `OrderedReady`, the voter probe lets only the old number
 * of empty servers start. The rebuild corrects that number, so the others follow.
 */
function countHeldBack({ context, newcomers, consul }: RepairFacts): number {
  const { set, slots } = context;
  const isHolding = consul.views.some(
    ({ slot, probe }) =>
      newcomers.includes(slot.name) &&
      !isReady(slot.pod!) &&
      (probe.config?.bootstrapExpect ?? Infinity) < set.replicas,
  );
  return isHolding &&
    set.podManagementPolicy === 'OrderedReady' &&
    set.app.consul?.waitsForVote
    ? slots.filter(it => !it.pod && !failedCreate(context, it.name)).length
    : 0;
}

function serverCounts({
  context: { set },
  newcomers,
}: RepairFacts): Evidence[] {
  const object = `StatefulSet/${set.name}`;
  return [
    evidence(object, 'spec.replicas', set.replicas),
    evidence(
      object,
      'bootstrap-expect',
      set.app.bootstrapExpect ?? set.replicas,
    ),
    evidence(object, 'empty servers', newcomers.join(', ') || 'none'),
  ];
}

function membersCommand({ context, survivors }: RepairFacts): string {
  return execCommand(context.set, survivors[0].name, 'consul members');
}

function refuse(
  found: RepairFacts,
  sentence: string,
  command = showStatefulSetCommand(found.context.set),
): Result {
  return { outcome: 'fail', sentence, evidence: serverCounts(found), command };
}

/** Under a rolling update, a new template would replace the last copy of the data. */
function refuseTemplate(
  found: RepairFacts,
  problem: string,
  change: string,
): Result {
  const { context, survivors } = found;
  const kept = listNames(survivors.map(it => it.name));
  const fix = `${change} in the pod template or its configuration, and delete only the empty pods, never ${kept}.`;
  return context.set.updateStrategy === 'OnDelete'
    ? refuse(found, `${problem} Now ${fix}`)
    : refuse(
        found,
        `${problem} Do not change the pod template yet: that would delete ${kept} and the data. First run the command, which sets the update strategy OnDelete. Then ${fix} Set the strategy back after the repair.`,
        patchSpecCommand(context.set, {
          updateStrategy: { type: 'OnDelete', rollingUpdate: null },
        }),
      );
}

/** A server that comes back with its data would keep the new cluster from forming. */
function uncertainData(found: RepairFacts): Result | undefined {
  const { context, survivors } = found;
  const uncertain = context.slots.find(slot => {
    const { isCertain, volume } = locateData(context, slot);
    const isSurvivor = survivors.some(it => it.name === slot.name);
    return isSurvivor && !isCertain && volume !== undefined;
  });
  if (!uncertain) return undefined;
  return {
    ...refuse(
      found,
      `It is unknown whether the data directory of ${uncertain.name} is on its volume or in its container, so neither a restart nor a rebuild is safe. Save its data, then recover manually: ${RECOVERY_GUIDE_URL}`,
    ),
    outcome: 'unknown',
  };
}

/** A volume that outlives the pod rules out a rebuild, even if no restart in place is possible. */
function lastingData(found: RepairFacts): Result | undefined {
  const { context, survivors } = found;
  const survivor = context.slots.find(slot => {
    const server = serverContainer(context, slot);
    return (
      survivors.some(it => it.name === slot.name) &&
      server &&
      !restartsAfterExit(server) &&
      keepsRaftData(context, slot, undefined, 'pod')
    );
  });
  if (!survivor) return undefined;
  const sentence = `Kubernetes would not restart Consul in ${survivor.name}, and a rebuild does not empty its volume. Remove the container's restartPolicy from the pod template, and replace that pod. Keep its volume.`;
  return {
    ...refuse(found, sentence),
    standing: { namedBy: [], isRebuildOnly: true, sentence },
  };
}

function aclObstacle(found: RepairFacts): Result | undefined {
  const { context, survivors } = found;
  const { inputs, set } = context;
  const hasAcls = usesAcls(inputs);
  const best = inputs.probes.get(survivors[0].pin.podUid);
  if (hasAcls && best?.kind === 'consul' && best.config?.acl === false) {
    return refuseTemplate(
      found,
      `ACLs are enabled for new pods, but ${survivors[0].name} runs without ACLs, so its data has no tokens.`,
      'disable ACLs',
    );
  }
  if (hasAcls && !inputs.hasSnapshotToken) {
    return {
      standing: {
        namedBy: [],
        ...(lacksBootstrapToken(set) && {
          sentence: `An empty cluster accepts no token. ${EMPTY_CLUSTER_FIX} Also use chartSecretNamespaces, or set that token as snapshotToken.`,
        }),
      },
      ...refuse(
        found,
        'ACLs are enabled, and a new cluster accepts only its acl.tokens.initial_management token until the restore. Set that token as snapshotToken in statefulApps.clusters[].consul; see dist-packages/docs/consul-access.md#set-the-snapshot-token.',
      ),
      outcome: inputs.hasSnapshotToken === false ? 'fail' : 'unknown',
    };
  }
  const { acl, unread = [] } = set.app.consul ?? {};
  if (!hasAcls && acl === undefined && unread.length > 0) {
    return {
      ...refuse(
        found,
        `It is unknown whether ACLs are enabled, because that may be set in configuration that the plugin does not read. With ACLs, the new cluster would reject existing tokens. Recover manually: ${RECOVERY_GUIDE_URL}`,
      ),
      outcome: 'unknown',
    };
  }
  return undefined;
}

/** Why the new pods may not all start. */
function startObstacle(found: RepairFacts): Result | undefined {
  const { context } = found;
  const { app, podManagementPolicy } = context.set;
  const readyBy = app.consul?.readyBy;
  if (readyBy && podManagementPolicy === 'OrderedReady') {
    return {
      ...refuseTemplate(
        found,
        `With OrderedReady, each pod starts only after the previous pod is ready. ${readyBy} fails without a leader, so the first pod would never become ready.`,
        'remove the readiness probe',
      ),
      standing: { namedBy: ['ReadinessBlocksStart'] },
    };
  }
  const changed = changedTemplate(found);
  if (changed) return changed;
  const removed = drainedPods(found).find(it => it.isRemoval && !it.isHeld);
  if (removed) {
    return refuse(
      found,
      `${removed.slot.name} runs on ${removed.node}, which ${removed.condition}. A new cluster needs all pods, on nodes that stay.`,
      'kubectl get nodes',
    );
  }
  const unschedulable = context.slots.flatMap(({ pod }) => {
    const node = context.nodes.get(pod?.nodeName ?? '');
    return node && (node.ready !== 'True' || node.unschedulable)
      ? [node.name]
      : [];
  });
  if (unschedulable.length > 0) {
    const isDown = unschedulable.some(
      it => context.nodes.get(it)?.ready !== 'True',
    );
    const nodes = isDown && describeMissingNodes(context);
    return refuse(
      found,
      `New pods cannot be scheduled on ${unschedulable.join(' and ')}, where a pod runs now. Uncordon or recover the node first: a new cluster needs all pods.${nodes ? ` If it stays down, replace it. ${nodes}` : ''}`,
      'kubectl get nodes',
    );
  }
  return undefined;
}

function serversElsewhere(found: RepairFacts): Result | undefined {
  const { consul } = found;
  const members = membersCommand(found);
  if (
    consul.others.some(
      ({ role, gossip }) => role === 'server' && gossip === 'alive',
    )
  ) {
    return refuse(
      found,
      'A server outside the StatefulSet is alive in gossip, and would prevent a new cluster from forming. Stop it first.',
      members,
    );
  }
  if (consul.views.some(({ probe }) => probe.isFederated)) {
    return refuse(
      found,
      `Consul is federated with other datacenters, and their shared state would not match a new cluster. Recover manually: ${RECOVERY_GUIDE_URL}`,
      `${members} -wan`,
    );
  }
  return undefined;
}

function wrongBootstrapExpect(found: RepairFacts): Result | undefined {
  const { context } = found;
  const { replicas, app } = context.set;
  const { bootstrapExpect = replicas } = app;
  if (bootstrapExpect > replicas && outsideJoins(context).length > 0) {
    return refuse(
      found,
      `Consul waits for ${bootstrapExpect} servers, and retry-join names servers outside this StatefulSet. A rebuild covers only one StatefulSet. Recover manually: ${RECOVERY_GUIDE_URL}`,
    );
  }
  if (bootstrapExpect !== replicas && !canCorrectExpect(context)) {
    return {
      ...refuseTemplate(
        found,
        `bootstrap-expect is ${bootstrapExpect}, but spec.replicas is ${replicas}.`,
        `set bootstrap-expect to ${replicas}`,
      ),
      standing: {
        namedBy: [],
        sentence: `bootstrap-expect is ${bootstrapExpect}, but spec.replicas is ${replicas}, and a repair cannot correct it here. Set it to ${replicas} in the app's source, and restart the servers one at a time.`,
        isRebuildOnly: bootstrapExpect > 1 && bootstrapExpect < replicas,
      },
    };
  }
  return undefined;
}

function checkAllRunning(found: RepairFacts): Result {
  const { context, survivors, newcomers } = found;
  const { replicas } = context.set;
  const facts = serverCounts(found);
  const members = membersCommand(found);
  const missing =
    replicas - survivors.length - newcomers.length - countHeldBack(found);
  if (missing > 0) {
    const nodes = describeMissingNodes(context);
    return {
      ...refuse(
        found,
        `${missing} of ${replicas} servers ${missing === 1 ? 'is' : 'are'} not running. A new cluster needs all servers${nodes ? `. ${nodes}` : ': get their pods running first.'}`,
        members,
      ),
      evidence: [...facts, ...describeAbsentServers(found)],
    };
  }
  return {
    outcome: 'pass',
    sentence: `All ${survivors.length + newcomers.length} servers are running, ${newcomers.length} of them empty.`,
    evidence: facts,
    command: members,
  };
}

/** Applies only if the survivors' data is lost with their containers. */
export const canFormAgainGuard: Guard = {
  name: 'CanFormAgain',
  check(found) {
    if (found.survivors.every(it => it.keepsData)) return undefined;
    return (
      uncertainData(found) ??
      lastingData(found) ??
      aclObstacle(found) ??
      startObstacle(found) ??
      serversElsewhere(found) ??
      wrongBootstrapExpect(found) ??
      checkAllRunning(found)
    );
  },
};
