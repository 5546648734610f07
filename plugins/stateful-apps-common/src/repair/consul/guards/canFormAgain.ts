import { evidence } from '../../../assess/checks/check';
import { failedCreate } from '../../../assess/checks/identity/podLifecycle';
import { outsideJoins } from '../../../assess/consul/joinTargets';
import { locateData } from '../../../assess/volumes/dataLocation';
import { listNames } from '../../../lib/format';
import { execCommand, shellCommand } from '../../../lib/shell';
import { Evidence, StatefulSetFacts } from '../../../model';
import { showStatefulSetCommand } from '../../commands';
import { usesAcls } from '../aclPermissions';
import { RepairFacts } from '../facts/RepairFacts';
import { Guard } from './Guard';

/** The revision of the pod that is made next under an ordinal. */
function nextRevision(
  { updateStrategy, startOrdinal, partition, status }: StatefulSetFacts,
  ordinal: number,
): string | undefined {
  const isHeld =
    updateStrategy === 'RollingUpdate' && ordinal < startOrdinal + partition;
  return isHeld ? status.currentRevision : status.updateRevision;
}

/**
 * With `OnDelete` a change of the template waits for somebody to delete the
 * pods. All of them at once, and the last copy of the data with them, is no way
 * to try it: each has to come back as it is, or as a server that answers.
 *
 * @returns `undefined` where they do.
 * @internal
 */
function changedTemplate({
  context: { set, slots, inputs },
  survivors: [best],
  newcomers,
}: RepairFacts): ReturnType<Guard['check']> {
  const kept = slots.find(({ ordinal }) => ordinal === best.ordinal)?.pod;
  const tried = new Set(
    slots.flatMap(({ pod, name }) =>
      pod && (pod === kept || newcomers.includes(name)) ? [pod.revision] : [],
    ),
  );
  const changed = slots.flatMap(({ role, pod, ordinal }) => {
    const next = nextRevision(set, ordinal);
    const isSame = next === pod?.revision || tried.has(next);
    return role === 'replica' && pod && next && !isSame ? [pod] : [];
  });
  if (changed.length === 0) return undefined;
  const names = listNames(changed.map(({ name }) => name));
  const before = inputs.controllerRevisions.find(
    ({ name }) => name === kept?.revision,
  );
  return {
    outcome: 'fail',
    sentence: `${names} would come back with another pod template, and nobody knows yet whether Consul runs with it. Go back to that of ${best.name} first, and change it again once all is well.`,
    evidence: changed.map(({ name, revision }) =>
      evidence(`Pod/${name}`, 'controller-revision-hash', revision),
    ),
    command: before
      ? shellCommand`kubectl -n ${set.namespace} rollout undo statefulset/${set.name} --to-revision=${before.revision}`
      : showStatefulSetCommand(set),
  };
}

/** What Kubernetes says of servers that do not run: of a quota that is used up, or of an image that is not to be had. @internal */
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

/** Asked only where the survivors' data go with their containers. @internal */
export const canFormAgainGuard: Guard = {
  name: 'CanFormAgain',
  check(found) {
    const { context, survivors, newcomers, consul } = found;
    if (survivors.length === 0 || survivors.every(it => it.keepsData)) {
      return undefined;
    }
    const { name, replicas, app, podManagementPolicy } = context.set;
    const { bootstrapExpect = replicas } = app;
    const object = `StatefulSet/${name}`;
    const facts = [
      evidence(object, 'spec.replicas', replicas),
      evidence(object, 'bootstrap-expect', bootstrapExpect),
      evidence(object, 'empty servers', newcomers.join(', ') || 'none'),
    ];
    const refuse = (
      sentence: string,
      command = showStatefulSetCommand(context.set),
    ) => ({
      outcome: 'fail' as const,
      sentence,
      evidence: facts,
      command,
    });
    const members = execCommand(
      context.set,
      survivors[0].name,
      'consul members',
    );
    const { inputs } = context;
    // A server that comes back with its data would keep the new cluster from forming.
    const uncertain = context.slots.find(slot => {
      const { isCertain, volume } = locateData(context, slot);
      const isSurvivor = survivors.some(it => it.name === slot.name);
      return isSurvivor && !isCertain && volume !== undefined;
    });
    if (uncertain) {
      return {
        ...refuse(
          `It is unknown whether the data directory of ${uncertain.name} is on its volume or in its container, so neither a restart nor a rebuild is safe. Save its data, then follow Consul’s guide for a lost quorum.`,
        ),
        outcome: 'unknown',
      };
    }
    const hasAcls = usesAcls(inputs);
    const best = inputs.probes.get(survivors[0].pin.podUid);
    if (hasAcls && best?.kind === 'consul' && best.config?.acl === false) {
      return refuse(
        `Access control is on for new pods, but ${survivors[0].name} runs without ACLs, so its data has no tokens. Disable ACLs in the pod template, recreate the empty pods, and enable ACLs after the repair.`,
      );
    }
    if (hasAcls && !inputs.hasSnapshotToken) {
      return {
        ...refuse(
          'ACLs are enabled, and a new cluster accepts only its acl.tokens.initial_management token until the restore. Set that token as snapshotToken in statefulApps.clusters[].consul; see docs/consul-access.md.',
        ),
        outcome: inputs.hasSnapshotToken === false ? 'fail' : 'unknown',
      };
    }
    const { acl, unread = [], readyBy } = app.consul ?? {};
    if (!hasAcls && acl === undefined && unread.length > 0) {
      return {
        ...refuse(
          `Whether access control is on stands in ${unread.join(
            ' and ',
          )}, which is not read here. If it is, the new cluster would not take a token of before. Follow Consul’s guide for a lost quorum.`,
        ),
        outcome: 'unknown',
      };
    }
    if (readyBy && podManagementPolicy === 'OrderedReady') {
      return refuse(
        `Pods start one after the other, each once the one before is ready, and ${readyBy} fails without a leader: the first would wait for ever. Take the readiness probe away first.`,
      );
    }
    const changed = changedTemplate(found);
    if (changed) return changed;
    const closed = context.slots.flatMap(({ pod }) => {
      const node = context.nodes.get(pod?.nodeName ?? '');
      return node && (node.ready !== 'True' || node.unschedulable)
        ? [node.name]
        : [];
    });
    if (closed.length > 0) {
      return refuse(
        `No new pod may start on ${closed.join(
          ' and ',
        )}, where one runs now. Uncordon the node first: without all pods no new cluster forms.`,
        'kubectl get nodes',
      );
    }
    if (
      consul.others.some(
        ({ role, gossip }) => role === 'server' && gossip === 'alive',
      )
    ) {
      return refuse(
        'A server outside of the StatefulSet is in gossip. It would keep the new cluster from forming: end it first.',
        members,
      );
    }
    if (consul.views.some(({ probe }) => probe.isFederated)) {
      return refuse(
        'Consul is joined with other datacenters, and what they share would not fit a new cluster. Follow Consul’s guide for a lost quorum.',
        `${members} -wan`,
      );
    }
    if (bootstrapExpect > replicas && outsideJoins(context).length > 0) {
      return refuse(
        `Consul waits for ${bootstrapExpect} servers, and retry-join names servers outside this StatefulSet. A rebuild covers only one StatefulSet: follow Consul’s guide for a lost quorum.`,
      );
    }
    if (bootstrapExpect !== replicas) {
      return refuse(
        `Consul waits for ${bootstrapExpect} servers before it forms a cluster, and the set has ${replicas}. Make them equal first.`,
      );
    }
    const missing = replicas - survivors.length - newcomers.length;
    if (missing > 0) {
      return {
        ...refuse(
          `${missing} of ${replicas} servers do not run. Without them no new cluster forms: have their pods run first.`,
          members,
        ),
        evidence: [...facts, ...describeAbsentServers(found)],
      };
    }
    return {
      outcome: 'pass',
      sentence: `All ${replicas} servers run, ${newcomers.length} of them empty.`,
      evidence: facts,
      command: members,
    };
  },
};
