import { AppView } from '@stateful-apps/backstage-plugin-common';
import { ConsulTruth } from '../truth/ConsulTruth';
import { Comparison } from './Row';

/** After this long without contact, a follower starts an election. */
const HEARTBEAT_MS = 5_000;

/** Compares a category, because the exact figure changes constantly. */
function contactOf(milliseconds: number | undefined): string {
  if (milliseconds === undefined) return 'never';
  if (milliseconds === 0) return 'none, as it leads';
  return milliseconds < HEARTBEAT_MS ? 'of late' : 'long ago';
}

/**
 * Log indexes and terms grow over time, so the plugin's value must be between
 * Consul's readings from before and after it.
 */
export function compareIndexes(
  view: AppView,
  before: ConsulTruth,
  after: ConsulTruth,
): Comparison {
  const total: Comparison = { fields: 0, differences: [] };
  const between = (
    what: string,
    ours: number | undefined,
    read: (truth: ConsulTruth) => number | undefined,
  ) => {
    const least = read(before);
    const most = read(after);
    if (least === undefined || most === undefined) return;
    total.fields += 1;
    if (ours === undefined || ours < least || ours > most) {
      total.differences.push(
        `member ${what}: ours ${ours}, the cluster between ${least} and ${most}`,
      );
    }
  };
  for (const { name, member } of view.identities) {
    if (after.asked.includes(name)) {
      const theirs = contactOf(after.lastContacts.get(name));
      const ours = contactOf(member?.lastContactMs);
      total.fields += 1;
      if (ours !== theirs) {
        total.differences.push(
          `member ${name} last contact: ours ${ours}, the cluster ${theirs}`,
        );
      }
    }
    between(
      `${name} last index`,
      member?.lastIndex,
      ({ peers }) =>
        peers.find(({ nodeId }) => nodeId === member?.nodeId)?.index,
    );
    between(`${name} last term`, member?.lastTerm, ({ lastTerms }) =>
      lastTerms.get(name),
    );
  }
  return total;
}
