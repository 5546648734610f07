import { TimelineStore } from '../history/timeline/TimelineStore';
import { Alerts } from '../notifications/createNotifications';
import { Prunable } from '../records/retention';
import { Recreations } from '../status/Recreations';
import { DeletedApps } from './DeletedApps';
import { DeletionAlerts } from './DeletionAlerts';
import { KnownApps } from './KnownApps';
import { LostApps } from './LostApps';

type Options = {
  alerts: Alerts;
  timelines: Pick<TimelineStore, 'add'>;
} & Omit<
  Parameters<typeof KnownApps.load>[0] &
    ConstructorParameters<typeof DeletedApps>[0] &
    ConstructorParameters<typeof LostApps>[0] &
    ConstructorParameters<typeof DeletionAlerts>[0],
  'known' | 'deleted' | 'table' | 'incidents' | 'recreations' | 'onDeleted'
>;

/** Starts to record apps, and to notify the owners of deleted ones. */
export async function startDeletedApps(options: Options): Promise<{
  memories: Prunable[];
  known: KnownApps;
  deleted: DeletedApps;
  lost: LostApps;
  stop(): void;
}> {
  const recreations = new Recreations(options.knex);
  const known = await KnownApps.load({
    ...options,
    async onDeleted(ref, at) {
      if (await recreations.absentApp(ref)) return;
      await options.timelines.add(ref, {
        at,
        lane: 'cluster',
        reason: 'SetDeleted',
        sentence:
          'The StatefulSet was first found missing. It was deleted at or before this time.',
        evidence: [],
      });
    },
  });
  const deleted = new DeletedApps({ ...options, known });
  const lost = new LostApps({ ...options, known, deleted });
  const { outbox, table, incidents, delayMs } = options.alerts;
  const parts = { known, deleted, recreations, table, incidents, delayMs };
  const source = new DeletionAlerts({ ...options, ...parts });
  outbox.add(source);
  const stop = known.start(() => source.sweep());
  return { memories: [known], known, deleted, lost, stop };
}
