import { ConflictError, ServiceUnavailableError } from '@backstage/errors';
import { AppRef, LossAcceptance } from '@stateful-apps/backstage-plugin-common';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import { acceptedLossPatch } from '@stateful-apps/engine/operations';
import { answerAnnotation } from '@stateful-apps/engine/status';
import { z } from 'zod';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { auditEvent } from '../auth/audit';
import { requireLossPermissions } from '../auth/requireLossPermissions';
import { RouteTable } from '../auth/RouteTable';
import { Clock } from '../lib/clock';
import { appWith } from '../lib/http';
import { RepairSettings } from '../lib/repairSettings';
import { AppLookup } from '../status/AppLookup';

interface Options {
  apps: AppLookup;
  repairGateway: Pick<RepairGateway, 'patchObject'>;
  settings: RepairSettings;
  authorizer: AppAuthorizer;
  clock: Clock;
}

const acceptanceSchema = z.strictObject({
  at: z.iso.datetime(),
  hasData: z.boolean().optional(),
});

/** Sets the annotation that the status's command sets, if the loss is still the one that the user saw. */
async function acceptLoss(
  { apps, repairGateway, clock }: Options,
  ref: AppRef,
  { at, hasData }: LossAcceptance,
): Promise<LossAcceptance> {
  const { view, statefulSet } = apps.record(ref);
  const { changes } = view.loss?.question ?? {};
  const isAnswer = hasData !== undefined;
  if (
    Date.parse(view.loss?.at ?? '') !== Date.parse(at) ||
    (isAnswer && !changes)
  )
    throw new ConflictError(
      'That loss has ended, or another has followed. Check the app again. Nothing was changed.',
    );
  // The cluster's clock dates the loss, and can be ahead.
  const now = new Date(Math.max(clock.now(), Date.parse(at))).toISOString();
  const { metadata } = isAnswer
    ? {
        metadata: {
          annotations: Object.fromEntries([
            answerAnnotation(statefulSet, changes!, hasData),
          ]),
        },
      }
    : acceptedLossPatch(ref.name, now).body;
  try {
    await repairGateway.patchObject(
      { ...ref, resource: 'statefulsets' },
      { metadata: { ...metadata, uid: statefulSet.uid } },
    );
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    throw new ServiceUnavailableError(
      `The annotation of StatefulSet ${ref.name} may not have been written: ${error.message} If the loss is still shown, try again or run its command.`,
    );
  }
  return { at, hasData };
}

/** The route that accepts a data loss. */
export function addLossRoute(routes: RouteTable, options: Options): void {
  // A service gets this far, so that the audit log has its refusal.
  routes.forAllCallers(`POST ${APP_PATH}/accepted-losses`, {
    maxBody: '1kb',
    read: request => appWith(request, 'body', acceptanceSchema),
    audit: ({ ref, at, hasData }) =>
      auditEvent('app-repair', 'high', ref, {
        actionType: 'accept-loss',
        at,
        ...(hasData !== undefined && { hasData }),
      }),
    authorize: ({ ref }, call) => requireLossPermissions(options, ref, call),
    serve: ({ ref, ...given }) => acceptLoss(options, ref, given),
  });
}
