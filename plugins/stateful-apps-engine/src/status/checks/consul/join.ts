import { execCommand, quote, StatefulSetFacts } from '../../../common';
import {
  diagnoseIsolation,
  findConflict,
  hasHadTimeToJoin,
  isIsolated,
} from '../../consul/joinFailures';
import { findLeftoverMembers } from '../../consul/leave';
import { ServerView } from '../../consul/serverView';
import { timeSince } from '../../contextQueries';
import { evidence } from '../../evidence';
import { nextStep, operatorStep } from '../../nextStep';
import { advertisedHost } from '../../observed/addresses';
import { THRESHOLDS } from '../../thresholds';
import { IdentityCheck } from '../IdentityCheck';

/**
 * A foreign pod with the replica's name keeps the StatefulSet from creating its
 * own.
 */
export const checkName: IdentityCheck = ({ context, slot }) => {
  const pod = slot.foreignPod;
  if (!pod || slot.pod) return undefined;
  const { name, creationTimestamp } = context.set;
  const facts = [
    evidence(
      `Pod/${pod.name}`,
      'metadata.ownerReferences',
      pod.owner?.uid ?? 'none',
    ),
  ];
  // The watch on pods can lag behind the one that reports a recreated StatefulSet.
  const isHandedOver =
    pod.owner?.kind === 'StatefulSet' &&
    pod.owner.name === name &&
    (timeSince(context, creationTimestamp) ?? Infinity) < THRESHOLDS.pending;
  if (isHandedOver) {
    return {
      state: 'healing',
      mode: 'Healing',
      reason: 'PreviousOwner',
      sentence:
        'The pod still belongs to the previous StatefulSet of this name.',
      next: nextStep(
        'The new StatefulSet adopts or replaces the pod.',
        creationTimestamp,
      ),
      evidence: facts,
    };
  }
  const owner = pod.owner
    ? `owned by ${pod.owner.kind} ${pod.owner.name}`
    : 'without an owner';
  return {
    state: 'needs-person',
    mode: 'PodNotCreated',
    reason: 'NameTaken',
    sentence: `A pod ${owner} is already named ${slot.name}, so the StatefulSet cannot create its own.`,
    next: operatorStep(`Delete pod ${pod.name} if it is not needed.`),
    evidence: facts,
  };
};

function gossipAddress(view: ServerView): string | undefined {
  const host = advertisedHost(view);
  const { members, nodeId } = view.probe;
  const port = members?.find(it => it.nodeId === nodeId)?.port || 8301;
  return host && (host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`);
}

/** The `consul` command defaults to port 8500. */
function joinArguments({ app }: StatefulSetFacts, address: string): string {
  const { scheme, port = 8500 } = app.endpoint ?? {};
  const api =
    scheme === 'http' && port !== 8500 ? `-http-addr=127.0.0.1:${port} ` : '';
  return `${api}${quote(address)}`;
}

/** A server that stays outside a running cluster because of its settings. */
export const checkJoin: IdentityCheck = ({ context, slot, consul }) => {
  const own = consul?.views.find(view => view.slot === slot);
  if (!consul || !own || own.probe.leader || own.probe.isClient)
    return undefined;
  const joined = consul.views.filter(({ probe }) => probe.leader);
  if (
    joined.length === 0 ||
    consul.quorumLost ||
    !hasHadTimeToJoin(context, own)
  )
    return undefined;
  // A server that a repair has excluded must not be brought back.
  if (context.inputs.leftOut?.includes(own.probe.nodeId ?? ''))
    return undefined;
  const cause =
    findConflict(own, joined) ??
    (isIsolated(own) ? diagnoseIsolation(context, own) : undefined);
  if (!cause) return undefined;
  const address = cause.canJoinByHand && gossipAddress(joined[0]);
  return {
    state: 'needs-person',
    mode: 'MemberFailed',
    reason: 'JoinMisconfigured',
    sentence: `The server cannot join the cluster. ${cause.sentence}`,
    next: address
      ? operatorStep(
          `Run consul join to add it now. Then prevent a repeat: ${cause.fix}`,
          execCommand(
            context.set,
            slot.name,
            `consul join ${joinArguments(context.set, address)}`,
          ),
        )
      : operatorStep(cause.fix),
    evidence: cause.evidence,
  };
};

/**
 * The quorum depends on a server whose data is intact, but its replica will not
 * start with that data. This outranks the state of the pod.
 */
export const checkLeftData: IdentityCheck = ({ context, slot, consul }) => {
  if (!consul?.quorumLost) return undefined;
  const away = [...consul.voters.keys()].filter(
    entry => consul.serverStatuses.get(entry) === 'away',
  );
  const left = findLeftoverMembers(context, away).find(
    it => it.slot.ordinal === slot.ordinal,
  );
  if (!left) return undefined;
  return {
    state: 'needs-person',
    mode: 'MemberFailed',
    reason: 'DataLeft',
    sentence: `The server cannot start with its data: the data is ${left.where}.`,
    next: operatorStep(
      left.volume
        ? 'Bind the volume again. The repair plan lists the steps.'
        : 'Revert the data directory in the pod template. If the pod is not replaced then, delete it.',
    ),
    evidence: [left.evidence],
  };
};
