import { parseQuantity, QuotaFacts, RawTemplate } from '../../../common';
import { AssessContext } from '../../../status/context';
import { PlannedWrite } from './PlannedWrite';

const EXCEEDED =
  /exceeded quota: .*, requested: (\S+), used: (\S+), limited: (\S+)/;

function parseAmounts(list: string): Array<number | undefined> {
  return list.split(',').map(entry => parseQuantity(entry.split('=')[1]));
}

/**
 * A dry run adds an object, but a replacement takes the share of its predecessor.
 * A new template or LimitRange can raise that share, so all `count` objects must
 * fit at the requested size.
 */
export function fitsAsReplacement(message: string, count: number): boolean {
  const [, requested, used, limited] = EXCEEDED.exec(message) ?? [];
  if (!used) return false;
  const fits = (list: string, times: number) =>
    parseAmounts(list).every(
      (amount = Infinity, index) =>
        // 3 × 0.1 CPU is slightly more than 0.3 in floating point.
        amount * times <= (parseAmounts(limited)[index] ?? 0) * (1 + 1e-9),
    );
  return fits(used, 1) && fits(requested, count);
}

/** What more storage and more PVCs add under each quota key. */
export function storageGrowth(
  storageClass: string | undefined,
  bytes: number,
  claims: number,
): Record<string, number> {
  const ofClass = `${storageClass}.storageclass.storage.k8s.io`;
  return {
    'requests.storage': bytes,
    persistentvolumeclaims: claims,
    'count/persistentvolumeclaims': claims,
    ...(storageClass && {
      [`${ofClass}/requests.storage`]: bytes,
      [`${ofClass}/persistentvolumeclaims`]: claims,
    }),
  };
}

/** What the manifest of a new PVC adds under each quota key. */
export function claimGrowth(
  { inputs }: AssessContext,
  claim: {
    spec?: {
      storageClassName?: string;
      resources?: { requests?: { storage?: string } };
    };
  },
): Record<string, number> {
  const { storageClassName, resources } = claim.spec ?? {};
  return storageGrowth(
    storageClassName ?? inputs.storageClasses.find(it => it.isDefault)?.name,
    parseQuantity(resources?.requests?.storage) ?? 0,
    1,
  );
}

/** A pod's CPU and memory by quota key. NaN if a container leaves the value to a LimitRange. */
function podUsage({ spec }: RawTemplate): Record<string, number> {
  const usage: Record<string, number> = { pods: 1, 'count/pods': 1 };
  for (const { resources: { limits, requests } = {} } of spec.containers) {
    for (const name of ['cpu', 'memory']) {
      const limit = parseQuantity(limits?.[name]) ?? NaN;
      usage[name] =
        (usage[name] ?? 0) + (parseQuantity(requests?.[name]) ?? limit);
      usage[`requests.${name}`] = usage[name];
      usage[`limits.${name}`] = (usage[`limits.${name}`] ?? 0) + limit;
    }
  }
  return usage;
}

/** What `count` pods add under each quota key, beyond the pods of `before` that they replace. */
export function podGrowth(
  template: RawTemplate,
  count: number,
  before?: RawTemplate,
): Record<string, number> {
  const freed = before ? podUsage(before) : {};
  return Object.fromEntries(
    Object.entries(podUsage(template))
      .map(([key, amount]) => [key, (amount - (freed[key] ?? 0)) * count])
      .filter(([, amount]) => amount),
  );
}

/** Whether a plan adds more than any one of its dry runs shows. */
export function needsQuotas(writes: readonly PlannedWrite[]): boolean {
  const growing = writes.filter(({ growth = {} }) =>
    Object.values(growth).some(it => it > 0),
  );
  const resources = new Set(growing.map(it => it.request.resource));
  return (
    growing.length > resources.size ||
    growing.some(it => it.replaces || it.growth!.pods > 1)
  );
}

function formatAmount(resource: string, amount: number): string {
  if (!/(storage|memory)$/.test(resource))
    return String(Number(amount.toFixed(3)));
  const mib = Math.ceil(amount / 2 ** 20);
  return mib > 0 && mib % 1024 === 0 ? `${mib / 1024}Gi` : `${mib}Mi`;
}

/** The first quota that the writes exceed together, with its fix. */
export function findExceededQuota(
  writes: ReadonlyArray<Pick<PlannedWrite, 'growth'>>,
  quotas: readonly QuotaFacts[],
  subject = 'the operation',
): { name: string; sentence: string } | undefined {
  for (const { name, resource, hard, used } of quotas) {
    const total = writes.reduce(
      (sum, { growth }) => sum + (growth?.[resource] ?? 0),
      0,
    );
    if (!(total > 0 && used + total > hard * (1 + 1e-9))) continue;
    const [adds, inUse, limit, needed] = [total, used, hard, used + total].map(
      amount => formatAmount(resource, amount),
    );
    return {
      name,
      sentence: `ResourceQuota ${name} limits ${resource} to ${limit}, with ${inUse} in use, and ${subject} adds ${adds}. Raise the quota to at least ${needed} first.`,
    };
  }
  return undefined;
}
