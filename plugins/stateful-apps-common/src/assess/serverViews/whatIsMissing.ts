import { ServerViews } from '../../model';
import { ServerView } from '../consul/ServerView.part';
import { AssessContext } from '../context/AssessContext';

/** Told by the leader about all: no view of its own. */
const AUTOPILOT = '/v1/operator/autopilot/';

/** What servers did not tell, and why; those with the same reason together. @internal */
export function describeMissingAnswers(
  { slots }: AssessContext,
  answered: readonly ServerView[],
  compared: readonly ServerView[],
  silent: ReadonlyMap<number, string>,
): ServerViews['notTold'] {
  const reasons = new Map<string, string[]>();
  const add = (name: string, why: string) => {
    const servers = reasons.get(why) ?? [];
    if (!servers.includes(name)) servers.push(name);
    reasons.set(why, servers);
  };
  for (const { ordinal, name } of slots) {
    const why = silent.get(ordinal);
    if (why !== undefined) add(name, why);
  }
  for (const view of answered) {
    const { slot, probe } = view;
    for (const { endpoint, message } of probe.errors) {
      if (endpoint.includes(AUTOPILOT)) continue;
      const isNamed = message.includes(endpoint);
      add(slot.name, isNamed ? message : `${endpoint}: ${message}`);
    }
    if (probe.members?.length === 0) {
      add(slot.name, 'Access control hides the members: node:read is missing.');
    }
    if (probe.omittedClients) {
      add(slot.name, `${probe.omittedClients} client agents are not listed.`);
    }
    if (!compared.includes(view)) {
      add(
        slot.name,
        'It was asked earlier than the others: what it said is shown, and not compared.',
      );
    }
  }
  return [...reasons].map(([why, servers]) => ({ servers, why }));
}
