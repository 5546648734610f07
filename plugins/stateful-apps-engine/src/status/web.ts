import {
  DetectedApp,
  Evidence,
  IdentityView,
  PageView,
  WebProbe,
} from '../common';
import { notProbedReason } from './consul/probeAccess';
import { AssessContext, IdentitySlot } from './context';
import { timeSince } from './contextQueries';
import { evidence } from './evidence';
import { THRESHOLDS } from './thresholds';

function recentProbe(
  context: AssessContext,
  slot: IdentitySlot,
): { probe?: WebProbe; why?: string } {
  const probe = slot.pod && context.inputs.probes.get(slot.pod.uid);
  if (probe?.kind !== 'web') {
    return { why: notProbedReason(context, slot) };
  }
  const age = timeSince(context, probe.at);
  return age === undefined || age > THRESHOLDS.probeAge
    ? { why: `It was last queried at ${probe.at}.` }
    : { probe };
}

function pageOf(probe: WebProbe): PageView {
  const page: PageView = { probedAt: probe.at };
  if (probe.status !== undefined) page.status = probe.status;
  if (probe.title) page.title = probe.title;
  if (probe.sha256) page.sha256 = probe.sha256;
  if (probe.bytes !== undefined) page.bytes = probe.bytes;
  if (probe.errors.length > 0) page.error = probe.errors[0].message;
  return page;
}

/**
 * Marks the replicas that serve the same page. Error responses are not
 * compared.
 */
function compare(pages: ReadonlyMap<number, PageView>) {
  const byHash = new Map<string, number[]>();
  for (const [ordinal, page] of pages) {
    if (!page.sha256 || (page.status ?? 0) >= 400) continue;
    byHash.set(page.sha256, [...(byHash.get(page.sha256) ?? []), ordinal]);
  }
  let compared = 0;
  for (const ordinals of byHash.values()) compared += ordinals.length;
  if (compared < 2) return;
  for (const ordinals of byHash.values()) {
    for (const ordinal of ordinals) {
      const page = pages.get(ordinal)!;
      page.sibling = ordinals.length > 1 ? 'same' : 'different';
      if (ordinals.length > 1) {
        page.sameAs = ordinals.filter(item => item !== ordinal);
      }
    }
  }
}

/** The page of each replica that has a pod, by ordinal. */
export function assessPages(
  context: AssessContext,
): ReadonlyMap<number, PageView> {
  const pages = new Map<number, PageView>();
  const { path = '/' } = context.set.app.endpoint ?? {};
  for (const slot of context.slots) {
    if (!slot.pod) continue;
    const { probe, why } = recentProbe(context, slot);
    const page = probe ? pageOf(probe) : { error: why };
    pages.set(slot.ordinal, path === '/' ? page : { path, ...page });
  }
  // A health endpoint answers the same everywhere, and should.
  if (path === '/') compare(pages);
  return pages;
}

/** Whether the server should have an index page at the checked path: its document root is known. */
export function expectsIndex({ data, endpoint }: DetectedApp): boolean {
  return data !== undefined && (endpoint?.path ?? '/') === '/';
}

/** More inodes than a new file system uses. */
const INODES = 12;
/** A PVC at most this much older than the pod was created for it. */
const TOGETHER_MS = 120_000;

/**
 * Why a web server's content volume appears to be empty; `undefined` if nothing
 * suggests that.
 */
export function emptyVolumeReason({
  context,
  slot,
  view,
}: {
  context: AssessContext;
  slot: IdentitySlot;
  view: Pick<IdentityView, 'volumes'>;
}): { why: string; evidence: Evidence } | undefined {
  const volume = view.volumes.find(item => item.holdsData);
  const { pod } = slot;
  if (!volume || !pod) return undefined;
  const { inodesUsed } = volume;
  if (inodesUsed !== undefined && inodesUsed < INODES) {
    return {
      why: `Volume ${volume.name} appears to be empty.`,
      evidence: evidence(
        `Pod/${pod.name}`,
        `volume ${volume.name}, inodes used`,
        inodesUsed,
      ),
    };
  }
  const { set } = context;
  if (set.initVolumes?.includes(volume.name)) return undefined;
  if (volume.source === 'emptyDir') {
    return {
      why: `Volume ${volume.name} starts empty in each pod, and nothing fills it.`,
      evidence: evidence(
        `Pod/${pod.name}`,
        `spec.volumes[${volume.name}]`,
        'emptyDir',
      ),
    };
  }
  const claim = volume.claim && context.claims.get(volume.claim.name);
  if (!claim?.creationTimestamp || !pod.creationTimestamp) return undefined;
  const before =
    Date.parse(pod.creationTimestamp) - Date.parse(claim.creationTimestamp);
  if (before > TOGETHER_MS) return undefined;
  return {
    why: `PVC ${claim.name} was created with this pod, so it may still be empty.`,
    evidence: evidence(
      `PersistentVolumeClaim/${claim.name}`,
      'metadata.creationTimestamp',
      claim.creationTimestamp,
    ),
  };
}
