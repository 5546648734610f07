import {
  AppRef,
  BackupRun,
  TrendRange,
  TrendsView,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { AppAccess } from '../../auth/createAppAccess';
import { Clock } from '../../lib/clock';
import { CallOptions } from '../../lib/http';
import { AppLookup } from '../../status/AppLookup';
import { MAX_ENTRIES, TimelineStore } from '../timeline/TimelineStore';
import { TrendRecorder } from './TrendRecorder';
import { rangeStart, trendsView } from './trendsView';

/** Serves an app's trends. */
export class TrendsService {
  constructor(
    private readonly options: {
      recorder: TrendRecorder;
      timelines: TimelineStore;
      backupRuns: {
        finishedSince(
          set: { cluster: string; setUid: string },
          from: string,
        ): Promise<BackupRun[]>;
      };
      apps: AppLookup;
      authorizer: AppAccess['authorizer'];
      clock: Clock;
    },
  ) {}

  async get(
    ref: AppRef,
    range: TrendRange,
    { credentials }: CallOptions,
  ): Promise<TrendsView> {
    const { recorder, timelines, backupRuns, apps, authorizer } = this.options;
    const { statefulSet } = apps.record(ref);
    const { creationTimestamp = '' } = statefulSet;
    const now = this.options.clock.now();
    const from = rangeStart(range, now);
    const since = new Date(from).toISOString();
    const [hours, { items }, backups] = await Promise.all([
      recorder.read(ref, from),
      timelines.list(ref, { limit: MAX_ENTRIES, since }),
      backupRuns.finishedSince(
        { cluster: ref.cluster, setUid: appUidOf(statefulSet) },
        since,
      ),
    ]);
    // As in the timeline, the repairs of an earlier StatefulSet belong to its owners.
    const own = items.filter(
      ({ lane, at }) =>
        lane !== 'action' || Date.parse(at) >= Date.parse(creationTimestamp),
    );
    const showsAll =
      own.length === items.length ||
      (await authorizer.readableSets(ref, credentials)).readsEarlier;
    const timeline = showsAll ? items : own;
    return trendsView(ref, range, now, { hours, timeline, backups });
  }
}
