import { AssessContext } from '../../assess/context';
import { getsNewestTemplate } from '../../assess/rollout/replacement';
import { replicaOfClaim } from '../../assess/volumes/snapshots';
import { overwrittenReplicas } from '../../create/preflight/pages';
import { PodFacts } from '../../model';
import { NEW_REVISION } from '../steps/effects';
import { Round } from './Round';

/** The init container fails only on a volume that does not have its pages yet. */
function failedToWrite({ phase, containers }: PodFacts): boolean {
  const html = containers.find(it => it.init && it.name === 'html');
  const exitCode = html?.exitCode ?? html?.lastTermination?.exitCode;
  return phase === 'Pending' && Boolean(exitCode);
}

/**
 * The replicas of a created nginx whose page source a plan changes. A replica
 * that only has a PVC counts now, although it is overwritten when it returns.
 */
export function overwrittenPages(
  { set, inputs }: AssessContext,
  rounds: readonly Round[],
): string[] {
  const { currentRevision, updateRevision } = set.status;
  const sourceAt = (revision?: string) =>
    inputs.controllerRevisions.find(it => it.name === revision)?.pageSource;
  const restored = rounds
    .map(it => it.template ?? it.revision)
    .findLast(it => it && it !== NEW_REVISION);
  const started = rounds.flatMap(it => (it.isInPlace ? [] : it.started));
  const changesRevision = (ordinal: number) => {
    if (!restored && !started.some(it => it.ordinal === ordinal)) return false;
    const pod = inputs.pods.find(it => it.ordinal === ordinal);
    const next = getsNewestTemplate(set, ordinal)
      ? updateRevision
      : currentRevision;
    const written = pod && failedToWrite(pod) ? currentRevision : pod?.revision;
    const [from, to] = [written ?? next, restored ?? next].map(sourceAt);
    return from && to && from !== to;
  };
  const filled = inputs.claims
    .map(({ name }) => replicaOfClaim(set, name))
    .filter(ordinal => ordinal >= 0);
  const { current, update } = inputs.change ?? {};
  // New settings have no revision yet.
  const bySettings =
    current && update
      ? overwrittenReplicas(set.name, current, update.wanted, filled)
      : [];
  const byRevision = filled
    .filter(changesRevision)
    .map(ordinal => `${set.name}-${ordinal}`);
  return [...new Set([...bySettings, ...byRevision])].sort((a, b) =>
    a.localeCompare(b, 'en', { numeric: true }),
  );
}
