import { ConflictError } from '@backstage/errors';
import {
  AppInputs,
  AppRef,
  canGoWithoutToken,
  cleanText,
  consulRightsOf,
  RepairAction,
  RepairPlan,
  stringifyAppRef,
  usesAcls,
} from '@stateful-apps/backstage-plugin-common';
import {
  GatewayError,
  NO_TOKEN,
  REPAIR_RESOURCES,
  RepairGateway,
  RepairResource,
} from '@stateful-apps/backstage-plugin-node';
import { currentServers } from './actions/servers';
import { checkRebuildPath } from './actions/verifyCopy';

/** Commands in a server: the WebSocket is a get, and newer API servers want create besides. */
const EXEC = ['get pods/exec', 'create pods/exec'];

const OF_ALL = ['get pods', 'get leases', 'create leases', 'patch leases'];

const RIGHTS: Record<RepairAction['type'], readonly string[]> = {
  'save-data': EXEC,
  'save-snapshot': EXEC,
  'recover-peers': EXEC,
  'prove-copy': [...EXEC, 'create pods', 'delete pods', 'get pods/proxy'],
  'hold-clients': ['patch services'],
  'release-clients': ['patch services'],
  'delete-pods': ['delete pods'],
  'restore-snapshot': [...EXEC, 'get pods/proxy'],
  'mend-catalog': ['get pods/proxy', 'update pods/proxy'],
  'reconnect-clients': ['get pods/proxy', 'update pods/proxy'],
  'remove-rescue': ['delete pods'],
  'remove-peer': EXEC,
  'force-leave': EXEC,
  'transfer-leader': EXEC,
  'delete-claim': ['delete persistentvolumeclaims'],
  'change-set': [
    'get statefulsets',
    'patch statefulsets',
    'get controllerrevisions',
  ],
  'check-restore': [...EXEC, 'get pods/proxy'],
  'safety-backup': [],
  'restore-backup': [...EXEC, 'get pods/proxy', 'update pods/proxy'],
  'restore-keys': [...EXEC, 'get pods/proxy', 'update pods/proxy'],
  'reconcile-nodes': [...EXEC, 'get pods/proxy', 'update pods/proxy'],
  'verify-restore': EXEC,
  'accept-loss': ['patch statefulsets'],
  await: [],
  verify: [...EXEC, 'get pods/proxy'],
};

/** What the steps of a plan take of the API server, each as a verb and a resource; `docs/rbac/repair.yaml` gives all of it. */
export function requiredClusterAccess({
  steps,
}: {
  steps: ReadonlyArray<{ action?: Pick<RepairAction, 'type'> }>;
}): string[] {
  const rights = steps.flatMap(({ action }) =>
    action ? RIGHTS[action.type] : [],
  );
  return [...new Set([...OF_ALL, ...rights])];
}

const MAX_MESSAGE_LENGTH = 300;

type AccessReviewGateway = Pick<RepairGateway, 'run' | 'reviewAccess'>;

/**
 * Sees, before anything of a plan is done, that the repairing account may do all
 * of it in the namespace, and, where Consul controls access, that its token
 * allows all that the steps do.
 *
 * @throws ConflictError that names the right which is missing.
 */
export async function assertClusterAccess(
  gateway: AccessReviewGateway,
  ref: AppRef,
  inputs: AppInputs,
  plan: RepairPlan,
): Promise<void> {
  try {
    const missing =
      (await findForbidden(gateway, ref, inputs, plan)) ??
      (await findMissing(gateway, ref, inputs, plan));
    if (!missing) return;
    throw new ConflictError(`${missing}. Nothing was changed.`);
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    const why = /[.]$/.test(error.message)
      ? error.message
      : `${error.message}.`;
    throw new ConflictError(`${why} Nothing was changed.`, error);
  }
}

async function findForbidden(
  gateway: AccessReviewGateway,
  ref: AppRef,
  inputs: AppInputs,
  plan: RepairPlan,
): Promise<string | undefined> {
  const answers = await Promise.all(
    requiredClusterAccess(plan).map(async right => {
      const [verb, path] = right.split(' ');
      const [resource, subresource] = path.split('/');
      const { group } = REPAIR_RESOURCES[resource as RepairResource];
      const ask = (name?: string) =>
        gateway.reviewAccess(ref, { verb, group, resource, subresource, name });
      const { allowed, reason } = await ask();
      if (allowed) return [];
      // The role may name the pods whose subresources it is for.
      const names = subresource ? namesOf(subresource, ref, inputs, plan) : [];
      const ofEach = await Promise.all(names.map(ask));
      const isEnough = names.length > 0 && ofEach.every(it => it.allowed);
      return isEnough ? [] : [{ right, reason }];
    }),
  );
  const missing = answers.flat();
  if (missing.length === 0) return undefined;
  const rights = missing.map(({ right }) => right).join(', ');
  const reason = missing.find(it => it.reason)?.reason;
  return `Permission denied: the repair ServiceAccount cannot ${rights} in namespace ${
    ref.namespace
  }${
    reason ? ` (${cleanText(reason, MAX_MESSAGE_LENGTH)})` : ''
  }. Bind the role in docs/rbac/repair.yaml to it in that namespace`;
}

/** What a role that is for the pods of this app alone has for `resourceNames`. */
function namesOf(
  subresource: string,
  ref: AppRef,
  inputs: AppInputs,
  { steps }: RepairPlan,
): string[] {
  const servers = currentServers({ run: { ref }, inputs: () => inputs });
  if (subresource === 'proxy') {
    return servers.map(
      ({ scheme = 'http', pod, port = 8500 }) => `${scheme}:${pod}:${port}`,
    );
  }
  const rescue = steps.flatMap(({ action }) =>
    action?.type === 'prove-copy' ? [action.rescuePod] : [],
  );
  return [...servers.map(({ pod }) => pod), ...rescue];
}

async function findMissing(
  gateway: AccessReviewGateway,
  ref: AppRef,
  inputs: AppInputs,
  plan: RepairPlan,
): Promise<string | undefined> {
  const rights = consulRightsOf(plan);
  if (!usesAcls(inputs) || rights.length === 0) return undefined;
  const context = { gateway, run: { ref, plan }, inputs: () => inputs };
  if (plan.strategy === 'save-and-rebuild') {
    // `prove-copy` checks this again; here the approver gets the answer at once.
    return checkRebuildPath(context, plan.survivors[0].name).then(
      () => undefined,
      (error: Error) => error.message.replace(/[.]$/, ''),
    );
  }
  const servers = currentServers(context);
  // One without data knows no token.
  const best = plan.survivors[0]?.name;
  const server = servers.find(({ pod }) => pod === best) ?? servers[0];
  if (!server) throw new ConflictError(`No server of ${ref.name} is running.`);
  const command = { command: 'check-rights', rights } as const;
  const { exitCode, stderr } = await gateway.run(server, command);
  if (exitCode === 0) return undefined;
  if (exitCode === NO_TOKEN && canGoWithoutToken(plan)) return undefined;
  // What Consul says itself of one that it does not know.
  const isOurs = /^(lacks|is missing)/.test(stderr);
  const detail = cleanText(stderr, MAX_MESSAGE_LENGTH);
  return `The ACL token for repairs of ${stringifyAppRef(ref)} ${
    isOurs ? detail : `was refused: ${detail}`
  }`;
}
