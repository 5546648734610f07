import { AppInputs, ServerViews } from '../../../model';
import { createContext } from '../../context/createContext';
import { createComparison } from '../../serverViews/createComparison';
import { DIFFERENCE_CHECKS } from '../../serverViews/differences';
import { serverAnswers } from '../../serverViews/serverAnswers';
import { describeMissingAnswers } from '../../serverViews/whatIsMissing';

/** Consul takes no more than a handful of servers. */
const SERVERS = 50;

const NOTHING: ServerViews = {
  servers: [],
  members: [],
  otherClients: 0,
  differences: [],
  notTold: [],
};

/**
 * Lays side by side what each Consul server says from its own knowledge: whom
 * it sees, whom it has in raft, who leads, in which term it is and where its
 * log ends. It needs no leader, and no more than one server that answers.
 *
 * @public
 */
export function compareServerViews(inputs: AppInputs): ServerViews {
  const whole = createContext(inputs);
  if (whole.set.app.kind !== 'consul') return NOTHING;
  const context = { ...whole, slots: whole.slots.slice(0, SERVERS) };
  const { comparison, answered, silent } = createComparison(context);
  const { views, reference, sights } = comparison;
  const servers = context.slots.map(({ ordinal, name }) => {
    const view = answered.find(({ slot }) => slot.ordinal === ordinal);
    return view ? serverAnswers(view, comparison) : { ordinal, name };
  });
  return {
    servers,
    members: sights.members,
    otherClients: sights.otherClients,
    ...(reference &&
      views.length > 1 && {
        comparedWith: {
          name: reference.slot.name,
          leads: reference.probe.raft?.state === 'Leader',
        },
      }),
    differences: DIFFERENCE_CHECKS.flatMap(check => check(comparison)),
    notTold: describeMissingAnswers(context, answered, views, silent),
  };
}
