import { z } from 'zod';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { readEvent } from '../auth/audit';
import { RouteTable } from '../auth/RouteTable';
import { readQuery } from '../lib/http';
import { ActivityService } from './ActivityService';

const querySchema = z.strictObject({
  cluster: z.string().trim().max(253).optional(),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(400).optional(),
});

/** The route that lists the operations of all apps. */
export function addActivityRoute(
  routes: RouteTable,
  authorizer: AppAuthorizer,
  activity: ActivityService,
): void {
  routes.forAllCallers('GET /activity', {
    read: request => readQuery(querySchema, request.query),
    audit: () => readEvent('activity'),
    authorize: authorizer.readableApps,
    serve: (query, _, mayRead) => activity.list(query, mayRead),
  });
}
