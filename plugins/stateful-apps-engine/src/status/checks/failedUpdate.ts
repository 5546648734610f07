import { Evidence, shellCommand } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { timeSince } from '../contextQueries';
import { eventEvidence, evidence } from '../evidence';
import { operatorStep } from '../nextStep';
import { adviseRecreation } from '../source/adviseRecreation';
import { THRESHOLDS } from '../thresholds';
import { AppCheck } from './AppCheck';
import { IdentityCheck } from './IdentityCheck';

interface Blocker {
  slot: IdentitySlot;
  /** A clause, such as "pod consul-0 lacks PVC data-consul-0, which …". */
  why: string;
  evidence: Evidence[];
}

/**
 * The first pod that is older than a PVC template of a recreated StatefulSet.
 * The controller tries to add the PVC to it, fails, and stops at that ordinal.
 * The pod proves this; the event can be late or expired.
 */
function findBlocker({
  set,
  slots,
  inputs,
}: AssessContext): Blocker | undefined {
  for (const slot of slots) {
    const { pod, name, role } = slot;
    if (!pod || pod.deletionTimestamp || role !== 'replica') continue;
    const claim = set.claimTemplates
      .map(template => `${template.name}-${name}`)
      .find(claimName => !pod.volumes.some(it => it.claimName === claimName));
    if (!claim) continue;
    const event = [...inputs.events]
      .reverse()
      .find(
        it => it.reason === 'FailedUpdate' && it.message.includes(` ${name} `),
      );
    return {
      slot,
      why: `pod ${name} lacks PVC ${claim}, which the StatefulSet cannot add to a running pod (FailedUpdate)`,
      evidence: [
        event
          ? eventEvidence(event)
          : evidence(`Pod/${name}`, 'spec.volumes', `no PVC ${claim}`),
      ],
    };
  }
  return undefined;
}

/** With `Parallel`, the controller works in batches of 1, 2, 4, … ordinals. */
function turnOf({ set }: AssessContext, { ordinal }: IdentitySlot): number {
  const index = ordinal - set.startOrdinal;
  return set.podManagementPolicy === 'Parallel'
    ? Math.floor(Math.log2(index + 1))
    : index;
}

function describeCommand({ set }: AssessContext): string {
  return shellCommand`kubectl -n ${set.namespace} describe statefulset ${set.name}`;
}

function inOrder({ set }: AssessContext): string {
  return set.app.kind === 'consul'
    ? 'Move Consul onto PVCs, which replaces the servers in the order that works'
    : "each replica's menu to restart one pod at a time, lowest ordinal first";
}

/** A missing pod that the controller never reaches. */
export const checkBlockedCreation: IdentityCheck = ({ context, slot }) => {
  const blocker = slot.pod ? undefined : findBlocker(context);
  if (!blocker || turnOf(context, blocker.slot) >= turnOf(context, slot)) {
    return undefined;
  }
  const { sentence } = adviseRecreation(
    context,
    `Delete the StatefulSet with --cascade=orphan and apply its previous manifest.${
      context.set.app.kind === 'consul' ? ` Then use ${inOrder(context)}.` : ''
    }`,
  );
  return {
    state: 'needs-person',
    mode: 'PodNotCreated',
    reason: 'FailedUpdate',
    sentence: `No pod is created while ${blocker.why}.`,
    next: operatorStep(
      `Do not delete another pod. To get ${slot.name} back, the new PVC template must be removed. ${sentence}`,
      describeCommand(context),
    ),
    evidence: blocker.evidence,
  };
};

/** A move onto PVCs that nobody continues. */
export const checkBlockedRollout: AppCheck = {
  modes: ['RolloutStuck'],
  check({ context }) {
    const blocker = findBlocker(context);
    const isActive = [context.set, ...context.inputs.pods].some(
      it =>
        (timeSince(context, it.creationTimestamp) ?? 0) < THRESHOLDS.pending,
    );
    if (!blocker || isActive) return undefined;
    return {
      state: 'needs-person',
      reason: 'RolloutStuck',
      sentence: `No pod is updated, and a lost pod with a higher ordinal is not recreated, while ${blocker.why}.`,
      next: operatorStep(
        `Replace ${blocker.slot.name} before any other pod; it starts on an empty PVC. Use ${inOrder(context)}.`,
        describeCommand(context),
        context.set.app.kind === 'consul'
          ? // The PVC template exists, so its own size applies.
            { repair: 'add-storage', size: '1Gi' }
          : { repair: 'restart-pod', ordinal: blocker.slot.ordinal },
      ),
      evidence: blocker.evidence,
    };
  },
};
