import {
  ClaimFacts,
  ClaimView,
  namedClaims,
  parseAsideClaim,
  SNAPSHOT_KEYS,
} from '../../common';
import { AssessContext } from '../context';
import { pinnedNodes } from '../nodeAffinity';
import { explainClaim } from './explainClaim';
import { explainResize } from './explainResize';
import { restoreMarkOf } from './restores';

export function claimView(
  context: AssessContext,
  claim: ClaimFacts,
): ClaimView {
  const view: ClaimView = {
    name: claim.name,
    phase: claim.phase,
  };
  const explanation = explainClaim(context, claim);
  if (explanation) view.why = explanation.why;
  const { requestedBytes, actualBytes } = claim;
  if (requestedBytes !== undefined && requestedBytes !== actualBytes) {
    view.requestedBytes = requestedBytes;
  }
  if (actualBytes !== undefined) view.actualBytes = actualBytes;
  const resize = explainResize(context, claim);
  if (resize) {
    const { state, sentence, isDeferred } = resize;
    view.resize = { state, sentence, ...(isDeferred && { isDeferred }) };
  }
  if (claim.storageClassName) view.storageClass = claim.storageClassName;
  if (claim.accessModes.length > 0) view.accessModes = claim.accessModes;
  if (claim.volumeName) {
    view.volume = claim.volumeName;
    const volume = context.persistentVolumes.get(claim.volumeName);
    if (volume?.reclaimPolicy) view.reclaimPolicy = volume.reclaimPolicy;
    const pinnedTo =
      volume && (pinnedNodes(context, volume) ?? volume.pinnedToZones);
    if (pinnedTo) view.pinnedTo = pinnedTo;
  }
  if (claim.deletionTimestamp) view.deletionAt = claim.deletionTimestamp;
  return view;
}

const BY_ORDINAL = new Intl.Collator('en', { numeric: true });

function usedClaims(context: AssessContext): Set<string> {
  const used = new Set<string>();
  for (const { pod, name, role } of context.slots) {
    for (const volume of pod?.volumes ?? []) {
      if (volume.claimName) used.add(volume.claimName);
    }
    if (role !== 'replica') continue;
    for (const template of context.set.claimTemplates) {
      used.add(`${template.name}-${name}`);
    }
  }
  return used;
}

function replacement(claim: ClaimFacts): Partial<ClaimView> {
  const set = parseAsideClaim(claim.name)?.set;
  if (!set?.startsWith('replaced-')) return {};
  const { isUndo, isWhole } = restoreMarkOf(claim) ?? {};
  return {
    replacedIn: set,
    ...(isUndo && { replacedBy: 'undo' }),
    ...(isWhole && { isOfAllReplicas: true }),
    ...(SNAPSHOT_KEYS.lostAt in claim.labels && { isAfterLoss: true }),
  };
}

/** PVCs that no pod or replica uses: those of scaled-away ordinals, and those that a restore set aside. */
export function leftoverClaims(
  context: AssessContext,
  former: readonly ClaimFacts[] = [],
): ClaimView[] {
  const { set, inputs } = context;
  const used = usedClaims(context);
  const isOfSet = (name: string) =>
    set.claimTemplates.some(template => {
      const prefix = `${template.name}-${set.name}-`;
      return (
        name.startsWith(prefix) && /^\d{1,10}$/.test(name.slice(prefix.length))
      );
    });
  return inputs.claims
    .filter(
      claim =>
        !used.has(claim.name) &&
        (isOfSet(parseAsideClaim(claim.name)?.claim ?? claim.name) ||
          namedClaims(set).includes(parseAsideClaim(claim.name)?.claim ?? '')),
    )
    .concat(former)
    .map(claim => ({
      ...claimView(context, claim),
      ...replacement(claim),
      ...(claim.creationTimestamp && { createdAt: claim.creationTimestamp }),
    }))
    .sort((a, b) => BY_ORDINAL.compare(a.name, b.name));
}
