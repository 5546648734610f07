import { z } from 'zod';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { readEvent } from '../auth/audit';
import { RouteTable } from '../auth/RouteTable';
import { readQuery } from '../lib/http';
import { storedText } from '../lib/schemas';
import { LeftoversService } from './LeftoversService';

const name = storedText.trim().min(1).max(253);

const querySchema = z
  .object({
    cluster: name.optional(),
    namespace: name.toLowerCase().optional(),
    name: name.toLowerCase().optional(),
  })
  .strict();

/** The route that lists the PVCs of deleted StatefulSets. */
export function addLeftoversRoute(
  routes: RouteTable,
  authorizer: AppAuthorizer,
  leftovers: LeftoversService,
): void {
  routes.forAllCallers('GET /leftover-claims', {
    read: request => readQuery(querySchema, request.query),
    audit: filter => readEvent('leftover-claims', undefined, filter),
    authorize: authorizer.readableApps,
    serve: (filter, call, mayRead) => leftovers.list(filter, call, mayRead),
  });
}
