import { StatefulSetFacts } from '../model';

/**
 * The UID under which an app's history, backups, repairs and owners are stored.
 * It outlasts `add-storage`; any other new StatefulSet is a new app.
 *
 * @internal
 */
export function appUidOf(
  set: Pick<StatefulSetFacts, 'uid' | 'firstUid'>,
): string {
  return set.firstUid ?? set.uid;
}
