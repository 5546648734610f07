import {
  AuditorService,
  AuthService,
  HttpAuthService,
} from '@backstage/backend-plugin-api';
import { NotAllowedError } from '@backstage/errors';
import {
  RecoveryCheckView,
  statefulAppsAppReadPermission,
} from '@stateful-apps/backstage-plugin-common';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import express, { Request } from 'express';
import Router from 'express-promise-router';
import { AppAuthorizer } from '../../auth/AppAuthorizer';
import { CallAuditor } from '../../auth/CallAuditor';
import { jsonRoutes } from '../../lib/apiRoutes';
import { appRefFromPath } from '../../lib/http';
import { RepairCall } from '../RepairService';
import { RecoveryChecks } from './RecoveryChecks';

/** The routes of the recovery check. Like a plan, it is for the users who may read the app. */
export function createRecoveryRouter(options: {
  recoveryChecks: RecoveryChecks;
  authorizer: AppAuthorizer;
  httpAuth: HttpAuthService;
  auditor: AuditorService;
  auth: AuthService;
}): express.Router {
  const { recoveryChecks, authorizer, httpAuth } = options;
  const calls = new CallAuditor(options);
  const router = Router();
  const json = jsonRoutes(router, async request => ({
    credentials: await httpAuth.credentials(request, { allow: ['user'] }),
    request,
  }));
  const serve =
    (method: 'get' | 'run') =>
    (request: Request, call: RepairCall): Promise<RecoveryCheckView> => {
      const ref = appRefFromPath(request);
      return calls.audit(
        { eventId: 'app-read', severityLevel: 'low' },
        { queryType: 'recovery-check', app: { ...ref } },
        call,
        async () => {
          const why = await authorizer.refusalOf(
            statefulAppsAppReadPermission,
            ref,
            call.credentials,
          );
          if (why !== undefined) throw new NotAllowedError(why);
          return recoveryChecks[method](ref);
        },
      );
    };
  json(`GET ${APP_PATH}/recovery-check`, serve('get'));
  json(`POST ${APP_PATH}/recovery-check`, serve('run'));
  return router;
}
