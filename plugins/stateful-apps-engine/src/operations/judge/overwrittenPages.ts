import { AppOptions, listFirst, NginxOptions, PodFacts } from '../../common';
import { AssessContext } from '../../status/context';
import { getsNewestTemplate } from '../../status/rollout/replacement';
import { replicaOfClaim } from '../../status/volumes/snapshots';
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

/** Where a replica's pages come from. `undefined` for a generated page. */
export function sourceOf(
  { html }: NginxOptions,
  ordinal: number,
): string | undefined {
  if (html.source === 'git') return `${html.repository} ${html.ref ?? 'HEAD'}`;
  return html.source === 'inline' ? html.pages[ordinal] : undefined;
}

/**
 * The replicas whose files other settings would overwrite.
 *
 * @param filled - The ordinals that have a PVC, including replicas that were scaled away.
 */
export function overwrittenReplicas(
  name: string,
  current: AppOptions,
  wanted: AppOptions,
  filled: readonly number[] = [],
): string[] {
  if (current.kind !== 'nginx' || wanted.kind !== 'nginx') return [];
  const running = Array(Math.min(current.replicas, wanted.replicas)).keys();
  // A removed replica keeps its entry in the ConfigMap, so only a change to or from a repository reaches it.
  const clones = [current, wanted].some(it => it.html.source === 'git');
  const returning = filled.filter(it => it < wanted.replicas || clones);
  return [...new Set([...running, ...returning])]
    .filter(ordinal => sourceOf(current, ordinal) !== sourceOf(wanted, ordinal))
    .sort((a, b) => a - b)
    .map(ordinal => `${name}-${ordinal}`);
}

export function describeOverwrite(replicas: string[]): string {
  return `The pages of ${listFirst(replicas)} are overwritten, including any edits on their volumes.`;
}
