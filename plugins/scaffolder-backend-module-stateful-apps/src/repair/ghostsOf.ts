import { AppView, offerRepairs } from '@stateful-apps/backstage-plugin-common';

/** Raft's ids of the voters that are no server of now. */
export function stalePeerIds(view: AppView): string[] {
  return offerRepairs(view).flatMap(request =>
    request.repair === 'remove-peer' ? [request.nodeId] : [],
  );
}
