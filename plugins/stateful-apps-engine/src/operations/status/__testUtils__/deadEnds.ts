import { offerRepairs, offerVolumeOperations } from '../../../common';
import { assessWithClock } from '../../../status/assessApp';
import { planRepair } from '../../plan/planRepair';
import { withWaysForward } from '../suggestions';
import { withOperation } from '../withOperation';

/** These prechecks wait for an operator to confirm that a host is off. */
export const CONFIRMATIONS = ['LostServersFenced', 'GoneForGood'];

export const statusOf = inputs => withOperation(assessWithClock(inputs, 1), {});

export function refusals(inputs, request, view = statusOf(inputs)) {
  const plan = withWaysForward(planRepair(inputs, request), request, {
    inputs,
    view,
  });
  return plan.wait
    ? []
    : plan.guards.filter(
        it => it.outcome === 'fail' && !CONFIRMATIONS.includes(it.guard),
      );
}

/** Clicks every suggested button, and returns the paths that end in a refusal or in a circle. */
export function deadEnds(inputs, hasSecondFault = false) {
  const view = statusOf(inputs);
  const follow = (request, path) => {
    const here = [...path, JSON.stringify(request)];
    if (path.includes(here.at(-1))) return [`${here} is a circle`];
    const failed = refusals(inputs, request, view);
    const next = failed.flatMap(it => it.next ?? []);
    if (failed.length > 0 && next.length === 0 && path.length > 0)
      return [`${here}: ${failed[0].sentence}`];
    return next.flatMap(it => follow(it, here));
  };
  return [
    ...(view.verdict.next?.requests ?? []).flatMap(it =>
      follow(it, hasSecondFault ? [] : ['status']),
    ),
    ...[
      ...offerRepairs(view),
      ...offerVolumeOperations(view),
      { repair: 'restart' },
    ].flatMap(it => follow(it, [])),
  ];
}
