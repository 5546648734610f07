import {
  AuditorService,
  BackstageCredentials,
  BackstageUserPrincipal,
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
import { AccessControl } from '../auth/AccessControl';
import { AppAuthorizer } from '../auth/AppAuthorizer';
import { auditEvent } from '../auth/audit';
import { decide } from '../auth/decide';
import { RouteTable } from '../auth/RouteTable';
import { Clock, isoTime } from '../lib/clock';
import { AlertDelivery } from '../notifications/AlertDelivery';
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

/** The routes of the setup check. */
export function addSetupRoute(
  routes: RouteTable,
  options: { authorizer: AppAuthorizer; control: AccessControl },
  checker: SetupChecker,
  delivery: Pick<AlertDelivery, 'test'>,
): void {
  routes.forAllCallers('POST /setup/check', {
    read: () => ({}),
    audit: () => auditEvent('setup-check', 'medium', undefined, {}),
    authorize: (_, call) => authorize(options.authorizer, call.credentials),
    serve: async (_, call) =>
      checker.run(await options.control.describe(call.credentials)),
    outcome: ({ status }) => ({ meta: { status } }),
  });
  routes.forUsers('POST /setup/test-alert', {
    read: () => ({}),
    audit: () => auditEvent('setup-test-alert', 'low', undefined, {}),
    authorize: (_, call) => authorize(options.authorizer, call.credentials),
    serve: (_, { credentials }) =>
      delivery.test(
        (credentials.principal as BackstageUserPrincipal).userEntityRef,
      ),
    outcome: ({ status }) => ({ meta: { status } }),
  });
}

const WAITING =
  "The Stateful apps plugin cannot use its database yet, and keeps trying. An administrator can find the cause in the setup check or the backend's log.";

/** The only routes of a plugin that has not started: the setup check gives the cause, and all others answer 503. */
export function createDisabledRouter(
  options: ConstructorParameters<typeof AccessControl>[0] & {
    httpAuth: HttpAuthService;
    auditor: AuditorService;
    clock: Clock;
  },
  faults: readonly StartupFault[],
  isRetrying: boolean,
): express.Router {
  const routes = new RouteTable(options);
  const disabled = () =>
    new ServiceUnavailableError(
      isRetrying ? WAITING : summarizeFault('plugin'),
    );
  routes.forAllCallers('POST /setup/check', {
    read: () => ({}),
    audit: 'none',
    authorize: async (_, { credentials }) => {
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
    },
    serve: async () => {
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
        asOf: isoTime(options.clock),
        status: check.status,
        checks: [check],
        clusters: [],
      };
    },
  });
  return routes.router.use((_request, _response, next) => next(disabled()));
}
