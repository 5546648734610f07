import { evidence } from '../../../../assess/checks/check';
import { failedCreate } from '../../../../assess/checks/identity/podLifecycle';
import {
  canCorrectExpect,
  templateWithoutCount,
} from '../../../../assess/consul/bootstrapExpect';
import { outsideJoins } from '../../../../assess/consul/joinTargets';
import { isReady } from '../../../../assess/identityState';
import { locateData } from '../../../../assess/volumes/dataLocation';
import { listNames } from '../../../../lib/format';
import {
  execCommand,
  patchSpecCommand,
  shellCommand,
} from '../../../../lib/shell';
import { Evidence } from '../../../../model';
import { showStatefulSetCommand } from '../../../facts/commands';
import { RECOVERY_GUIDE_URL } from '../../../facts/recoveryGuide';
import { RepairFacts } from '../../../facts/RepairFacts';
import { Guard } from '../../../judge/Guard';
import { nextRevision } from '../../../judge/startBlockers';
import { usesAcls } from '../../../steps/aclPermissions';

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
}: RepairFacts): ReturnType<Guard['check']> {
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

/** Applies only if the survivors' data is lost with their containers. */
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
    // Under a rolling update, a new template would replace the last copy of the data.
    const changeTemplate = (problem: string, change: string) => {
      const kept = listNames(survivors.map(it => it.name));
      const fix = `${change} in the pod template or its configuration, and delete only the empty pods, never ${kept}.`;
      return context.set.updateStrategy === 'OnDelete'
        ? refuse(`${problem} Now ${fix}`)
        : refuse(
            `${problem} Do not change the pod template yet: that would delete ${kept} and the data. First run the command, which sets the update strategy OnDelete. Then ${fix} Set the strategy back after the repair.`,
            patchSpecCommand(context.set, {
              updateStrategy: { type: 'OnDelete', rollingUpdate: null },
            }),
          );
    };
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
          `It is unknown whether the data directory of ${uncertain.name} is on its volume or in its container, so neither a restart nor a rebuild is safe. Save its data, then recover manually: ${RECOVERY_GUIDE_URL}`,
        ),
        outcome: 'unknown',
      };
    }
    const hasAcls = usesAcls(inputs);
    const best = inputs.probes.get(survivors[0].pin.podUid);
    if (hasAcls && best?.kind === 'consul' && best.config?.acl === false) {
      return changeTemplate(
        `ACLs are enabled for new pods, but ${survivors[0].name} runs without ACLs, so its data has no tokens.`,
        'disable ACLs',
      );
    }
    if (hasAcls && !inputs.hasSnapshotToken) {
      return {
        standing: { namedBy: [] },
        ...refuse(
          'ACLs are enabled, and a new cluster accepts only its acl.tokens.initial_management token until the restore. Set that token as snapshotToken in statefulApps.clusters[].consul; see dist-packages/docs/consul-access.md.',
        ),
        outcome: inputs.hasSnapshotToken === false ? 'fail' : 'unknown',
      };
    }
    const { acl, unread = [], readyBy } = app.consul ?? {};
    if (!hasAcls && acl === undefined && unread.length > 0) {
      return {
        ...refuse(
          `It is unknown whether ACLs are enabled, because the plugin does not read ${unread.join(
            ' and ',
          )}. With ACLs, the new cluster would reject existing tokens. Recover manually: ${RECOVERY_GUIDE_URL}`,
        ),
        outcome: 'unknown',
      };
    }
    if (readyBy && podManagementPolicy === 'OrderedReady') {
      return {
        ...changeTemplate(
          `With OrderedReady, each pod starts only after the previous pod is ready. ${readyBy} fails without a leader, so the first pod would never become ready.`,
          'remove the readiness probe',
        ),
        standing: { namedBy: ['ReadinessBlocksStart'] },
      };
    }
    const changed = changedTemplate(found);
    if (changed) return changed;
    const unschedulable = context.slots.flatMap(({ pod }) => {
      const node = context.nodes.get(pod?.nodeName ?? '');
      return node && (node.ready !== 'True' || node.unschedulable)
        ? [node.name]
        : [];
    });
    if (unschedulable.length > 0) {
      return refuse(
        `New pods cannot be scheduled on ${unschedulable.join(
          ' and ',
        )}, where a pod runs now. Uncordon or recover the node first: a new cluster needs all pods.`,
        'kubectl get nodes',
      );
    }
    if (
      consul.others.some(
        ({ role, gossip }) => role === 'server' && gossip === 'alive',
      )
    ) {
      return refuse(
        'A server outside the StatefulSet is alive in gossip, and would prevent a new cluster from forming. Stop it first.',
        members,
      );
    }
    if (consul.views.some(({ probe }) => probe.isFederated)) {
      return refuse(
        `Consul is federated with other datacenters, and their shared state would not match a new cluster. Recover manually: ${RECOVERY_GUIDE_URL}`,
        `${members} -wan`,
      );
    }
    if (bootstrapExpect > replicas && outsideJoins(context).length > 0) {
      return refuse(
        `Consul waits for ${bootstrapExpect} servers, and retry-join names servers outside this StatefulSet. A rebuild covers only one StatefulSet. Recover manually: ${RECOVERY_GUIDE_URL}`,
      );
    }
    if (bootstrapExpect !== replicas && !canCorrectExpect(context)) {
      return {
        ...changeTemplate(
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
    const missing =
      replicas - survivors.length - newcomers.length - countHeldBack(found);
    if (missing > 0) {
      return {
        ...refuse(
          `${missing} of ${replicas} servers ${
            missing === 1 ? 'is' : 'are'
          } not running. A new cluster needs all servers: get their pods running first.`,
          members,
        ),
        evidence: [...facts, ...describeAbsentServers(found)],
      };
    }
    return {
      outcome: 'pass',
      sentence: `All ${
        survivors.length + newcomers.length
      } servers are running, ${newcomers.length} of them empty.`,
      evidence: facts,
      command: members,
    };
  },
};
