import {
  AuditorService,
  AuthService,
  HttpAuthService,
} from '@backstage/backend-plugin-api';
import {
  ConflictError,
  NotAllowedError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  AppRef,
  statefulAppsAppReadPermission,
  statefulAppsBackupRestorePermission,
} from '@stateful-apps/backstage-plugin-common';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import { acceptedLossPatch } from '@stateful-apps/engine/operations';
import express from 'express';
import Router from 'express-promise-router';
import { z } from 'zod';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { CallAuditor } from '../auth/CallAuditor';
import { isUserInPerson } from '../auth/callers';
import { jsonRoutes } from '../lib/apiRoutes';
import { Clock } from '../lib/clock';
import { appRefFromPath, readQuery } from '../lib/http';
import { repairDisabledReason, RepairSettings } from '../lib/repairSettings';
import { AppLookup } from '../status/AppLookup';
import { RepairCall } from './RepairService';

interface Options {
  httpAuth: HttpAuthService;
  apps: AppLookup;
  repairGateway: Pick<RepairGateway, 'patchObject'>;
  settings: RepairSettings;
  authorizer: AppAuthorizer;
  auditor: AuditorService;
  auth: AuthService;
  clock: Clock;
}

const acceptanceSchema = z.strictObject({ at: z.iso.datetime() });

/** Sets the annotation that the status's command sets, if the loss is still the one that the user saw. */
async function acceptLoss(
  { apps, repairGateway, settings, authorizer, clock }: Options,
  ref: AppRef,
  at: string,
  { credentials }: RepairCall,
): Promise<{ at: string }> {
  for (const permission of [
    statefulAppsAppReadPermission,
    statefulAppsBackupRestorePermission,
  ]) {
    const refusal = await authorizer.refusalOf(permission, ref, credentials);
    if (refusal) throw new NotAllowedError(refusal);
  }
  const off = repairDisabledReason(settings, ref);
  if (off !== undefined) throw new NotAllowedError(off);
  if (!isUserInPerson(credentials))
    throw new NotAllowedError(
      'Service tokens, actions and templates cannot accept a loss.',
    );
  const { view, statefulSet } = apps.record(ref);
  if (Date.parse(view.loss?.at ?? '') !== Date.parse(at))
    throw new ConflictError(
      'That loss has ended, or another has followed. Check the app again. Nothing was changed.',
    );
  // The cluster's clock dates the loss, and can be ahead.
  const now = new Date(Math.max(clock.now(), Date.parse(at))).toISOString();
  const { body } = acceptedLossPatch(ref.name, now);
  try {
    await repairGateway.patchObject(
      { ...ref, resource: 'statefulsets' },
      { metadata: { ...body.metadata, uid: statefulSet.uid } },
    );
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    throw new ServiceUnavailableError(
      `The annotation of StatefulSet ${ref.name} may not have been written: ${error.message} If the loss is still shown, try again or run its command.`,
    );
  }
  return { at };
}

/** The route that accepts a data loss. */
export function createLossRouter(options: Options): express.Router {
  const calls = new CallAuditor(options);
  const router = Router();
  // A service gets this far, so that the audit log has its refusal.
  const json = jsonRoutes(router, async request => ({
    request,
    credentials: await options.httpAuth.credentials(request, {
      allow: ['user', 'service'],
    }),
  }));
  json(
    `POST ${APP_PATH}/accepted-losses`,
    (request, call) => {
      const ref = appRefFromPath(request);
      const { at } = readQuery(acceptanceSchema, request.body);
      return calls.audit(
        { eventId: 'app-repair', severityLevel: 'high' },
        { actionType: 'accept-loss', app: { ...ref }, at },
        call,
        () => acceptLoss(options, ref, at, call),
      );
    },
    { maxBody: '1kb' },
  );
  return router;
}
