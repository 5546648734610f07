import {
  AppRef,
  RepairRequest,
  RepairRun,
  RestoreRequest,
  SnapshotView,
} from '@stateful-apps/backstage-plugin-common';
import {
  isRestore,
  setNameOf,
  takes,
} from '@stateful-apps/backstage-plugin-common/internal';
import { formatTime } from '../../../model/format';
import { visibleText } from '../../../model/text';
import { Translate } from '../../../translations/Translate';

/** Enough of a Consul node ID to tell servers apart. */
const SHORT_ID = 8;

function restoreName({ keys, prefix }: RestoreRequest, t: Translate): string {
  if (keys) return t('backups.restore.keys', { count: keys.length });
  if (!prefix) return t('backups.restore.all');
  return t(
    prefix.endsWith('/')
      ? 'backups.restore.prefix'
      : 'backups.restore.startingWith',
    { prefix: visibleText(prefix) },
  );
}

/** The name of an operation, as a button label. A set among `snapshots` is named by its time. */
export function repairName(
  request: RepairRequest,
  { name }: AppRef,
  t: Translate,
  snapshots: readonly SnapshotView[] = [],
): string {
  if (isRestore(request)) return restoreName(request, t);
  const given: Record<string, unknown> = request;
  const text = (parameter: string) =>
    visibleText(String(given[parameter] ?? ''));
  const target =
    given.ordinal === undefined ? name : `${name}-${given.ordinal}`;
  // The snapshots are newest first, and a set is as old as its oldest.
  const takenAt = snapshots
    .filter(it => it.takenAt && setNameOf(it) === given.snapshot)
    .at(-1)?.takenAt;
  if (takenAt && takes(request, 'snapshot'))
    return t(`repair.point.${request.repair}`, {
      target,
      time: formatTime(takenAt),
    });
  // The type checker requires each value that any label has.
  const values = {
    target,
    pod: target,
    voter: visibleText(String(given.nodeId).slice(0, SHORT_ID)),
    member: text('member'),
    claim: text('claim'),
    snapshot: text('snapshot'),
    template: text('template'),
  };
  if (takes(request, 'template') && request.template)
    return t('repair.name.expandTemplate', values);
  return takes(request, 'ordinal') && /^replaced-v\w+$/.test(values.snapshot)
    ? t('repair.name.undoVolumes', values)
    : t(`repair.name.${request.repair}`, values);
}

/** The name of a run. Unlike a button's label, it tells runs of one operation apart. */
export function runName(
  { request, ref, plan }: RepairRun,
  t: Translate,
  snapshots?: readonly SnapshotView[],
): string {
  if ('replicas' in request)
    return t('repair.name.scaleTo', { count: request.replicas });
  const what = repairName(request, ref, t, snapshots);
  return plan.backup?.trigger === 'safety'
    ? t('repair.name.undoRestore', { what })
    : what;
}
