import { Evidence, NextStep } from '../../../model';
import { shellCommand } from '../../../lib/shell';
import { accessStep } from '../../checks/accessStep';
import { evidence } from '../../checks/check';
import { operatorStep } from '../../checks/personStep';
import { unreachableStep } from '../../checks/nextStep';
import { ConsulFinding } from '../assessConsul';
import { AssessContext } from '../../context/AssessContext';
import { isAccessDenied } from '../../context/isKeptOut';
import { listNames } from '../../listNames';
import { AppCheck } from '../../appChecks/AppCheck';
import { isForming } from '../../appChecks/isForming';

/** What was asked and not answered, by whom, and when. */
function factsOf(
  { set, inputs }: AssessContext,
  { unanswered }: ConsulFinding,
): Evidence[] {
  if (unanswered.length === 0) {
    return [
      evidence(
        `StatefulSet/${set.name}`,
        '/v1/operator/raft/configuration',
        inputs.probingOff ?? 'no answer to count by',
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
  const { set } = context;
  // If no server answers, the way to them is the likely cause.
  const [silent] = views.length === 0 ? unanswered : [];
  const cause = silent && unreachableStep(context, silent.slot);
  if (cause) return cause;
  const again = 'The servers are asked again every ten seconds.';
  const names = unanswered.map(({ slot }) => slot.name);
  return names.length > 0
    ? operatorStep(
        `${again} If that does not help, look at the log of ${listNames(
          names,
        )}.`,
        shellCommand`kubectl -n ${set.namespace} logs ${names[0]}`,
      )
    : operatorStep(again);
}

/** A Consul whose quorum is not known is not known to be healthy. @internal */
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
      next: isPrevented ? accessStep() : retryStep(context, consul),
      evidence: factsOf(context, consul),
    };
  },
};
