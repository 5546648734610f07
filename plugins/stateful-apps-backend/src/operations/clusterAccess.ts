import { ConflictError } from '@backstage/errors';
import { AppRef, RepairPlan } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  cleanText,
  formatAppName,
  grantFix,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  NO_TOKEN,
  REPAIR_RESOURCES,
  RepairGateway,
  RepairResource,
  WEAK_TOKEN,
} from '@stateful-apps/backstage-plugin-node';
import {
  canGoWithoutToken,
  consulRightsOf,
  defersTokenCheck,
  rbacOf,
  usesAcls,
  VOLUME_ACCESS,
} from '@stateful-apps/engine/operations';
import { currentServers } from './actions/servers';
import { checkRebuildPath } from './actions/verifyCopy';

const ALWAYS_REQUIRED = [
  'get pods',
  'get leases',
  'create leases',
  'patch leases',
];

/**
 * The RBAC permissions that a plan needs, each as a verb and a resource.
 * `docs/rbac/repair.yaml` and `volumes.yaml` grant all of them.
 */
export function requiredClusterAccess({
  steps,
}: Pick<RepairPlan, 'steps'>): string[] {
  const rights = steps.flatMap(({ action }) => (action ? rbacOf(action) : []));
  return [...new Set([...ALWAYS_REQUIRED, ...rights])];
}

const MAX_MESSAGE_LENGTH = 300;

type AccessReviewGateway = Pick<RepairGateway, 'run' | 'reviewAccess'>;

/**
 * Checks, before a repair starts, that the repair ServiceAccount has every RBAC
 * permission for the plan. With ACLs, also checks the Consul token.
 *
 * @throws ConflictError that names the missing permission.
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
      (await findMissingAclPermission(gateway, ref, inputs, plan));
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

/** Names the RBAC permissions that the plan needs and the repair ServiceAccount lacks, if any. */
export async function findForbidden(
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
      const review = (name?: string) =>
        gateway.reviewAccess(ref, { verb, group, resource, subresource, name });
      const { allowed, reason } = await review();
      if (allowed) return [];
      // The role may limit subresources to named pods.
      const names = subresource ? namesOf(subresource, ref, inputs, plan) : [];
      const perPod = await Promise.all(names.map(review));
      const isEnough = names.length > 0 && perPod.every(it => it.allowed);
      return isEnough ? [] : [{ right, reason }];
    }),
  );
  const missing = answers.flat();
  if (missing.length === 0) return undefined;
  const all = missing.map(({ right }) => right);
  const inCluster = all.filter(right => VOLUME_ACCESS.includes(right));
  const inNamespace = all.filter(right => !VOLUME_ACCESS.includes(right));
  const reason = missing.find(it => it.reason)?.reason;
  const detail = reason ? ` (${cleanText(reason, MAX_MESSAGE_LENGTH)})` : '';
  const denied = (rights: string[]) =>
    `Permission denied: the repair ServiceAccount cannot ${rights.join(', ')}`;
  return [
    inNamespace.length > 0 &&
      `${denied(inNamespace)} in namespace ${ref.namespace}${detail}. ${grantFix('repair', ref)}`,
    inCluster.length > 0 &&
      `${denied(inCluster)}. ${grantFix('repair-volumes', ref)}. A cluster administrator can also run the plan's commands`,
  ]
    .filter(Boolean)
    .join('. ');
}

/** The `resourceNames` of a role that is limited to this app's pods. */
function namesOf(
  subresource: string,
  ref: AppRef,
  inputs: AppInputs,
  { steps }: RepairPlan,
): string[] {
  if (subresource === 'eviction') return inputs.pods.map(({ name }) => name);
  const servers = currentServers({ run: { ref }, inputs: () => inputs });
  if (subresource === 'proxy') {
    return servers.map(
      ({ scheme = 'http', pod, port = 8500 }) => `${scheme}:${pod}:${port}`,
    );
  }
  const rescue = steps.flatMap(({ action }) =>
    action?.type === 'remove-rescue' ? [action.rescuePod] : [],
  );
  return [...servers.map(({ pod }) => pod), ...rescue];
}

/** Names what the Consul token lacks for the plan, if anything. */
export async function findMissingAclPermission(
  gateway: AccessReviewGateway,
  ref: AppRef,
  inputs: AppInputs,
  plan: RepairPlan,
): Promise<string | undefined> {
  const rights = consulRightsOf(plan);
  if (!usesAcls(inputs) || rights.length === 0 || defersTokenCheck(plan))
    return undefined;
  const context = { gateway, run: { ref, plan }, inputs: () => inputs };
  if (plan.strategy === 'save-and-rebuild') {
    // `prove-copy` checks this again; here the approver gets the answer at once.
    return checkRebuildPath(context, plan.survivors[0].name).then(
      () => undefined,
      (error: Error) => error.message.replace(/[.]$/, ''),
    );
  }
  const servers = currentServers(context);
  // Prefer a survivor, because an empty server knows no tokens.
  const best = plan.survivors[0]?.name;
  const server = servers.find(({ pod }) => pod === best) ?? servers[0];
  if (!server) throw new ConflictError(`No server of ${ref.name} is running.`);
  const command = { command: 'check-rights', rights } as const;
  const { exitCode, stderr } = await gateway.run(server, command);
  if (exitCode === 0) return undefined;
  if (exitCode === NO_TOKEN && canGoWithoutToken(plan)) return undefined;
  // The gateway's own messages continue the sentence. Any other text is
  // Consul's, such as for an unknown token.
  const isOurs = exitCode === NO_TOKEN || exitCode === WEAK_TOKEN;
  const detail = cleanText(stderr, MAX_MESSAGE_LENGTH);
  return `The ACL token for repairs of ${formatAppName(ref)} ${isOurs ? detail : `was refused: ${detail}`}`;
}
