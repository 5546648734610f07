import { AuditorService, AuthService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  BackupRun,
  statefulAppsAppReadPermission,
  TrendRange,
  TrendsView,
} from '@stateful-apps/backstage-plugin-common';
import { appUidOf } from '@stateful-apps/backstage-plugin-common/internal';
import { CallAuditor } from '../../auth/CallAuditor';
import { AppAccess } from '../../auth/createAppAccess';
import { Clock } from '../../lib/clock';
import { CallOptions } from '../../lib/http';
import { AppLookup } from '../../status/AppLookup';
import { MAX_ENTRIES, TimelineStore } from '../timeline/TimelineStore';
import { TrendRecorder } from './TrendRecorder';
import { rangeStart, trendsView } from './trendsView';

/** Serves an app's trends to callers who may read the app. */
export class TrendsService {
  readonly #audit: CallAuditor;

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
      auditor: AuditorService;
      auth: AuthService;
      clock: Clock;
    },
  ) {
    this.#audit = new CallAuditor(options);
  }

  get(
    ref: AppRef,
    range: TrendRange,
    caller: CallOptions,
  ): Promise<TrendsView> {
    return this.#audit.audit(
      { eventId: 'app-read', severityLevel: 'low' },
      { queryType: 'trends', app: { ...ref } },
      caller,
      () => this.#read(ref, range, caller),
    );
  }

  async #read(
    ref: AppRef,
    range: TrendRange,
    { credentials }: CallOptions,
  ): Promise<TrendsView> {
    const { recorder, timelines, backupRuns, apps, authorizer } = this.options;
    await authorizer.require(statefulAppsAppReadPermission, ref, credentials);
    const { statefulSet } = apps.record(ref);
    const { creationTimestamp = '' } = statefulSet;
    const now = this.options.clock.now();
    const from = rangeStart(range, now);
    const [hours, { items }, backups] = await Promise.all([
      recorder.read(ref, from),
      timelines.list(ref, { limit: MAX_ENTRIES }),
      backupRuns.finishedSince(
        { cluster: ref.cluster, setUid: appUidOf(statefulSet) },
        new Date(from).toISOString(),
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
