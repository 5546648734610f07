import {
  AuditorService,
  AuthService,
  BackstageCredentials,
  HttpAuthService,
} from '@backstage/backend-plugin-api';
import { NotAllowedError, ServiceUnavailableError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  SetupCheck,
  statefulAppsAppReadPermission,
  statefulAppsSetupCheckPermission,
} from '@stateful-apps/backstage-plugin-common';
import {
  StartupFault,
  summarizeFault,
} from '@stateful-apps/backstage-plugin-common/internal';
import express from 'express';
import Router from 'express-promise-router';
import { AccessControl } from '../auth/AccessControl';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { CallAuditor } from '../auth/CallAuditor';
import { decide } from '../auth/decide';
import { jsonRoutes } from '../lib/apiRoutes';
import { Clock, isoTime } from '../lib/clock';
import { SetupChecker } from './SetupChecker';

/**
 * The result names every cluster, and namespaces and pods in it. A policy that
 * allows unknown permissions must not reveal them to a user who may read only
 * some apps, so reading must be unconditional too.
 */
async function authorize(
  authorizer: Pick<AppAuthorizer, 'decide' | 'hint'>,
  credentials: BackstageCredentials,
): Promise<void> {
  for (const permission of [
    statefulAppsSetupCheckPermission,
    statefulAppsAppReadPermission,
  ]) {
    const { result } = await authorizer.decide(permission, credentials);
    if (result !== AuthorizeResult.ALLOW) {
      throw new NotAllowedError(
        `Permission denied: cannot run the setup check. Ask your Backstage administrator for the permission ${permission.name}, without conditions.${authorizer.hint(permission, credentials)}`,
      );
    }
  }
}

/** The route of the setup check. */
export function createSetupRouter(options: {
  httpAuth: HttpAuthService;
  auditor: AuditorService;
  auth: AuthService;
  authorizer: AppAuthorizer;
  control: AccessControl;
  checker: SetupChecker;
}): express.Router {
  const { httpAuth, authorizer, control, checker } = options;
  const auditor = new CallAuditor(options);
  const router = Router();
  const json = jsonRoutes(router, request =>
    httpAuth.credentials(request, { allow: ['user', 'service'] }),
  );
  json('POST /setup/check', (request, credentials) =>
    auditor.audit(
      { eventId: 'setup-check', severityLevel: 'medium' },
      {},
      { credentials, request },
      async () => {
        await authorize(authorizer, credentials);
        return checker.run(await control.describe(credentials));
      },
      ({ status }) => ({ meta: { status } }),
    ),
  );
  return router;
}

const WAITING =
  "The Stateful apps plugin cannot use its database yet, and keeps trying. An administrator can find the cause in the setup check or the backend's log.";

/** The only routes of a plugin that has not started: the setup check gives the cause, and all others answer 503. */
export function createDisabledRouter(
  options: ConstructorParameters<typeof AccessControl>[0] & {
    httpAuth: HttpAuthService;
    clock: Clock;
  },
  faults: readonly StartupFault[],
  isRetrying: boolean,
): express.Router {
  const { httpAuth, clock } = options;
  const router = Router();
  const json = jsonRoutes(router, request =>
    httpAuth.credentials(request, { allow: ['user', 'service'] }),
  );
  const disabled = () =>
    new ServiceUnavailableError(
      isRetrying ? WAITING : summarizeFault('plugin'),
    );
  json('POST /setup/check', async (_request, credentials) => {
    if (faults.some(it => it.feature === 'access')) throw disabled();
    const control = new AccessControl(options);
    await authorize(
      {
        decide: permission =>
          decide({ ...options, control }, permission, credentials),
        hint: ({ name }) => control.hint(name, credentials),
      },
      credentials,
    );
    const check: SetupCheck = {
      id: 'startup',
      title: 'Startup',
      status: 'failed',
      message: faults.map(it => it.message).join(' '),
      fix: isRetrying
        ? 'Correct the cause. The plugin then starts by itself, unless Backstage could not create its database client. In that case, restart the backend.'
        : 'Correct the cause, and restart the backend.',
    };
    return {
      asOf: isoTime(clock),
      status: check.status,
      checks: [check],
      clusters: [],
    };
  });
  router.use((_request, _response, next) => next(disabled()));
  return router;
}
