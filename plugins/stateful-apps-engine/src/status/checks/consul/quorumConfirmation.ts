import {
  Evidence,
  hasTrait,
  listNames,
  NextStep,
  wholeSeconds,
} from '../../../common';
import { ConsulFinding } from '../../consul/assessConsul';
import { consulAccessStep } from '../../consul/chartAccess';
import { isAccessDenied } from '../../consul/probeAccess';
import { hasHiddenLog } from '../../consul/serverView';
import { AssessContext } from '../../context';
import { evidence } from '../../evidence';
import { logsCommand, operatorStep, unreachableStep } from '../../nextStep';
import { AppCase, AppCheck } from '../AppCheck';
import { isForming } from './formation';

/**
 * Whether the Raft configuration was read after the last server was lost. A
 * server that leaves on shutdown stops being a voter, which an older response
 * does not show.
 */
export function isVoterSetConfirmed({
  context,
  identities,
  consul,
}: AppCase): boolean {
  const { previous } = context.inputs;
  const reportedAt = consul?.countedBy?.probe.at;
  if (
    !previous ||
    !reportedAt ||
    hasTrait(previous.verdict.reason, 'too-few-voters')
  )
    return true;
  return identities.every(
    ({ verdict }) => !verdict.since || wholeSeconds(reportedAt) > verdict.since,
  );
}

/** A server that may still be running, because no kubelet could stop it. */
export interface UnreachableServer {
  name: string;
  /** Its unresponsive node. */
  node: string;
}

/**
 * Recorded Raft servers whose last node is not ready, so its kubelet may not
 * know that the pod was deleted.
 */
export function unreachableServers({
  inputs,
  nodes,
}: AssessContext): UnreachableServer[] {
  const incarnations = [
    ...inputs.history.map(({ from }) => from),
    ...Object.values(inputs.incarnations ?? {}),
  ];
  return (inputs.raft?.servers ?? []).flatMap(({ nodeId, node: name }) => {
    const last = incarnations.findLast(item => item.nodeId === nodeId);
    const node = nodes.get(last?.nodeName ?? '');
    return node && node.ready !== 'True' ? [{ name, node: node.name }] : [];
  });
}

/** The failed requests, with their server and time. */
function factsOf(
  { set, inputs }: AssessContext,
  { unanswered }: ConsulFinding,
): Evidence[] {
  if (unanswered.length === 0) {
    return [
      evidence(
        `StatefulSet/${set.name}`,
        '/v1/operator/raft/configuration',
        inputs.probingOff ?? 'no response',
      ),
    ];
  }
  return unanswered
    .slice(0, 3)
    .map(({ slot, probe, error }) =>
      evidence(`Consul/${slot.name}`, error.endpoint, error.message, probe.at),
    );
}

function retryStep(
  context: AssessContext,
  { unanswered, views }: ConsulFinding,
): NextStep {
  if (views.some(hasHiddenLog) && !views.some(it => it.probe.leader))
    return operatorStep(
      'The servers cannot check tokens until they have a leader, so keep the token. Bring back the missing servers. If they have lost their data, recover manually: dist-packages/docs/repair.md#recover-by-hand',
    );
  // If no server responds, the network path is the likely cause.
  const [silent] = views.length === 0 ? unanswered : [];
  const cause = silent && unreachableStep(context, silent.slot);
  if (cause) return cause;
  const again = 'The servers are polled every ten seconds.';
  const names = unanswered.map(({ slot }) => slot.name);
  return names.length > 0
    ? operatorStep(
        `${again} If this persists, check the log of ${listNames(names)}.`,
        logsCommand(context, names[0]),
      )
    : operatorStep(again);
}

/** Consul cannot count as healthy while its quorum is unknown. */
export const checkQuorumKnown: AppCheck = {
  modes: ['AccessPrevented', 'QuorumUnknown'],
  check(item) {
    const { context, consul } = item;
    if (!consul || consul.quorum.canLose !== undefined) return undefined;
    if (isForming(item)) return undefined;
    const isPrevented = isAccessDenied(context);
    return {
      state: 'unknown',
      reason: isPrevented ? 'AccessPrevented' : 'QuorumUnknown',
      sentence: consul.quorum.sentence,
      next: isPrevented
        ? consulAccessStep(context)
        : retryStep(context, consul),
      evidence: factsOf(context, consul),
    };
  },
};
