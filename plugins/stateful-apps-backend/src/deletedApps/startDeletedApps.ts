import { RootConfigService } from '@backstage/backend-plugin-api';
import { TimelineStore } from '../history/timeline/TimelineStore';
import { readNotificationDelay } from '../notifications/OwnerNotifier';
import { Prunable } from '../records/retention';
import { Recreations } from '../status/Recreations';
import { DeletedApps } from './DeletedApps';
import { DeletionNotifier } from './DeletionNotifier';
import { DeletionSender } from './DeletionSender';
import { KnownApps } from './KnownApps';
import { ToldDeletions } from './ToldDeletions';

type Options = {
  config: RootConfigService;
  timelines: Pick<TimelineStore, 'add'>;
} & Omit<
  Parameters<typeof KnownApps.load>[0] &
    ConstructorParameters<typeof DeletedApps>[0] &
    ConstructorParameters<typeof DeletionSender>[0] &
    ConstructorParameters<typeof DeletionNotifier>[0],
  'known' | 'deleted' | 'told' | 'sender' | 'recreations' | 'onDeleted'
>;

/** Starts to record apps, and to notify the owners of deleted ones. */
export async function startDeletedApps(
  options: Options,
): Promise<{ memories: Prunable[]; deleted: DeletedApps; stop(): void }> {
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
  const told = new ToldDeletions(options.knex, options.clock);
  const notifier = new DeletionNotifier({
    ...options,
    known,
    deleted,
    told,
    sender: new DeletionSender({ ...options, deleted, told }),
    recreations,
    delayMs: readNotificationDelay(options.config),
  });
  const stop = known.start(() => notifier.notify());
  return { memories: [known, told], deleted, stop };
}
