import { Evidence } from '../../common';
import { evidence } from '../evidence';
import { MemberState } from './memberStates';

/** Limit on the members in an app's evidence; the replicas carry the rest. */
const MEMBERS = 5;

/** What each member reported, or why it did not. */
export function reportFacts(states: readonly MemberState[]): Evidence[] {
  return states.slice(0, MEMBERS).map(({ slot, report, view }) => {
    const fields = (['role', 'hasLeader', 'serving', 'lag'] as const)
      .filter(field => view[field] !== undefined)
      .map(field => `${field}: ${view[field]}`);
    return evidence(
      `Pod/${slot.name}`,
      'member report',
      report ? fields.join(', ') : view.error,
      view.probedAt,
    );
  });
}
