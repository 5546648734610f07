import { ClaimResizeView, FailureMode, VolumeView } from '../../../common';
import { explainFill } from '../../volumes/explainFill';
import { explainResize } from '../../volumes/explainResize';
import { hasRoom, usageOf } from '../../volumes/usage';
import { IdentityCase, IdentityCheck, IdentityVerdict } from '../IdentityCheck';

function fillVerdict(
  { context, slot, view }: IdentityCase,
  fill: 'full' | 'filling',
): IdentityVerdict | undefined {
  const [volume] = view.volumes
    .filter(it => it.fill === fill)
    .sort((a, b) => (a.fullInSeconds ?? 0) - (b.fullInSeconds ?? 0));
  const finding = volume && explainFill(context, slot, volume);
  if (!finding) return undefined;
  // A forecast is a warning: the replica still works, so no pipeline should fail.
  const mode = fill === 'full' ? 'VolumeFull' : 'VolumeFilling';
  const state = fill === 'full' ? 'needs-person' : 'healthy';
  return { state, mode, reason: mode, ...finding };
}

/** Worst first. */
const RESIZE_MODES: ReadonlyArray<[ClaimResizeView['state'], FailureMode]> = [
  ['failed', 'VolumeResizeFailed'],
  ['needs-restart', 'VolumeResizePending'],
  ['in-progress', 'VolumeResizing'],
];

function resizeVerdict({
  context,
  view,
}: IdentityCase): IdentityVerdict | undefined {
  for (const [state, mode] of RESIZE_MODES) {
    const volume = view.volumes.find(it => it.claim?.resize?.state === state);
    const claim = volume?.claim && context.claims.get(volume.claim.name);
    const finding = claim && explainResize(context, claim);
    if (!finding) continue;
    return {
      ...finding,
      state: state === 'in-progress' ? 'healing' : 'needs-person',
      mode,
      reason: mode,
    };
  }
  return undefined;
}

/** A replica that works, but whose PVC is full, being resized or filling up. */
export const checkVolumeSpace: IdentityCheck = item =>
  fillVerdict(item, 'full') ??
  resizeVerdict(item) ??
  fillVerdict(item, 'filling');

/** Failures that a full volume can cause or hide. */
const SYMPTOMS: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'CrashLoopBackOff',
  'NotReady',
  'MemberFailed',
  'PageFails',
  'AccessPrevented',
  'MemberUnknown',
  'VolumeFull',
]);

/** The kubelet may repeat a figure for this long. */
const SAMPLE_LAG_MS = 120_000;

/** A log reveals only that a write failed. The PVCs show what has happened since. */
function withRemedyUnderWay(
  item: IdentityCase,
  verdict: IdentityVerdict,
): IdentityVerdict {
  const resize = resizeVerdict(item);
  if (resize) {
    const sentence = `${verdict.sentence} ${resize.sentence}`;
    return { ...verdict, sentence, next: resize.next };
  }
  const { context, slot, view } = item;
  const loggedAt = Date.parse(verdict.cause?.evidence.at ?? '');
  const isRefuted = (volume: VolumeView) =>
    hasRoom(volume) &&
    Date.parse(usageOf(context, slot, volume.name)?.at ?? '') >
      loggedAt + SAMPLE_LAG_MS;
  const claims = view.volumes.filter(({ claim }) => claim);
  if (claims.length === 0 || !claims.every(isRefuted)) return verdict;
  return {
    ...verdict,
    sentence: `${verdict.sentence} A later sample shows free space there: either it was freed and the next restart succeeds, or another disk is full.`,
  };
}

/**
 * Puts a full volume before its symptom. The replica keeps its reason, by which
 * the next assessment recognizes the symptom.
 *
 * @param symptom - The verdict's sentence without the cause from the logs.
 */
export function withFullVolume(
  item: IdentityCase,
  verdict: IdentityVerdict,
  symptom: string,
): IdentityVerdict {
  if (verdict.reason === 'VolumeFull' || !SYMPTOMS.has(verdict.mode)) {
    return verdict;
  }
  const isLogged = verdict.mode === 'VolumeFull';
  const full = fillVerdict(item, 'full');
  if (!full) return isLogged ? withRemedyUnderWay(item, verdict) : verdict;
  return {
    ...verdict,
    ...full,
    reason: verdict.reason,
    sentence: `${full.sentence} ${isLogged ? symptom : verdict.sentence}`,
    evidence: [...full.evidence, ...verdict.evidence],
  };
}
