import { ANNOTATION_SOURCE_PAUSED } from '../annotations';
import { asList, asRecord } from '../lib/json';
import { shellCommand } from '../lib/shell';
import { FieldManagers } from '../model';

/** Argo CD's field manager, with both client-side and server-side apply. */
export const ARGO_MANAGER = 'argocd-controller';

const SYNC_OPTIONS = 'argocd.argoproj.io/sync-options';

/** Argo CD keeps an object with these annotations, and its Application stays in sync. */
export const NOT_PRUNED = {
  [SYNC_OPTIONS]: 'Prune=false,Delete=false',
  'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
};

/** Whether an object that Git lacks outlives both a sync with pruning and the deletion of the Application. */
export function isProtected(
  annotations: Readonly<Record<string, string>> = {},
): boolean {
  const options = annotations[SYNC_OPTIONS]?.split(',').map(it => it.trim());
  return NOT_PRUNED[SYNC_OPTIONS].split(',').every(it => options?.includes(it));
}

/** Whether an annotation is meant for Argo CD. This plugin sets `NOT_PRUNED` on every app that it creates, so those values show nothing. */
export function suggestsArgo(
  annotations: Readonly<Record<string, string>>,
): boolean {
  const own: Record<string, string> = NOT_PRUNED;
  return Object.entries(annotations).some(
    ([key, value]) =>
      key.startsWith('argocd.argoproj.io/') && own[key] !== value,
  );
}

/**
 * The command that protects objects from pruning.
 *
 * @param targets - kubectl's arguments that select the objects.
 */
export function protectCommand(
  namespace: string | undefined,
  targets: readonly string[],
): string {
  const values = Object.entries(NOT_PRUNED).map(it => it.join('='));
  return shellCommand`kubectl -n ${namespace} annotate ${targets} --overwrite ${values}`;
}

/**
 * What an object's `managedFields` show of Argo CD. The API server sets their
 * times, so the user's clock does not matter.
 *
 * @returns `undefined` if Argo CD has not written the object.
 */
export function projectArgoWrites(
  managedFields: unknown,
): FieldManagers['argoCd'] {
  const entries = asList(managedFields, 64).map(it => asRecord(it) ?? {});
  const syncs = entries.filter(it => it.manager === ARGO_MANAGER);
  if (syncs.length === 0) return undefined;
  const confirmation = entries.find(({ fieldsV1 }) => {
    const metadata = asRecord(asRecord(fieldsV1)?.['f:metadata']);
    const annotations = asRecord(metadata?.['f:annotations']);
    return annotations?.[`f:${ANNOTATION_SOURCE_PAUSED}`];
  });
  const confirmedAt = Date.parse(String(confirmation?.time));
  return syncs.some(it => Date.parse(String(it.time)) > confirmedAt)
    ? 'synced-after-pause'
    : 'synced';
}
