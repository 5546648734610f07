import { nextStep } from '../checks/nextStep.part';
import { leaderFacts } from '../consul/leaderFacts';
import { seenSince } from '../contextQueries';
import { timeSince } from '../context/timeSince';
import { THRESHOLDS } from '../thresholds';
import { AppCheck } from './AppCheck';

/** Servers that name different leaders: between two elections for a moment, or split. @internal */
export const checkViews: AppCheck = {
  modes: ['Changing', 'ViewsDisagree'],
  check({ context, consul }) {
    if (!consul) return undefined;
    const named = [...consul.leader.named].filter(([leader]) => leader !== '');
    if (named.length < 2) return undefined;
    const since = seenSince(context, ['Changing', 'ViewsDisagree']);
    const isLasting =
      (timeSince(context, since) ?? 0) > THRESHOLDS.disagreement;
    return {
      state: 'unknown',
      reason: isLasting ? 'ViewsDisagree' : 'Changing',
      since,
      sentence: `The servers name ${named.length} different leaders; who is right is not known yet.`,
      next: isLasting
        ? nextStep(
            'Look at the network between the servers, and repair nothing before they agree.',
            since,
          )
        : nextStep(
            'Between two elections they agree again within seconds.',
            since,
            THRESHOLDS.disagreement,
          ),
      evidence: leaderFacts(
        named.flatMap(
          ([leader]) =>
            consul.views.find(({ probe }) => probe.leader === leader) ?? [],
        ),
      ),
    };
  },
};
