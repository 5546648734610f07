import { AppView } from '@stateful-apps/backstage-plugin-common';

/** What a forecast starts from, as far as the view tells it: it is the same as long as this is. */
export function forecastCacheKey(view: AppView): string {
  const { identities, notLive, quorum, set, verdict } = view;
  return JSON.stringify([
    verdict.reason,
    quorum && [quorum.leader, quorum.voters, quorum.aliveVoters],
    set.replicas,
    set.currentRevision,
    set.updateRevision,
    set.budgets,
    identities.map(({ state, place, member }) => [
      state,
      place?.node,
      member?.voter,
    ]),
    notLive.map(({ resource, state }) => [resource, state]),
  ]);
}
