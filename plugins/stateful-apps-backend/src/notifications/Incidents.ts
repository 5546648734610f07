import {
  AppRef,
  FailureMode,
  parseAppId,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  FAILURE_MODES,
  groupBy,
  hasTrait,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Incident, restoredTimeOf } from '@stateful-apps/engine/history';
import {
  DigestEnd,
  endOfDigest,
  Notice,
} from '@stateful-apps/engine/notifications';
import { MAX_ENTRIES, TimelineStore } from '../history/timeline/TimelineStore';
import { AppRecord, AppStore } from '../status/AppStore';
import { AlertRow } from './AlertTable';

/** The kinds of alerts that report a loss which may be covered, or intended. */
const POSSIBLE_LOSSES: Record<string, string | undefined> = {
  loss: 'A replica lost its volume, or may have lost its data.',
  keys: 'Its keys dropped sharply.',
  'admin-keys': 'Its keys dropped sharply.',
};

function certainLossOf({ kind, told }: AlertRow): string | undefined {
  if (kind === 'admin-data') return 'The app lost data.';
  const reason = told.split(' ')[1] as FailureMode;
  return kind === 'status' && hasTrait(reason, 'tells-loss')
    ? FAILURE_MODES[reason]
    : undefined;
}

/** The loss that an alert reports, as a sentence. */
export function lossOf(row: AlertRow): string | undefined {
  return certainLossOf(row) ?? POSSIBLE_LOSSES[row.kind];
}

/** Reads how the problems of sent alerts have ended. */
export class Incidents {
  constructor(
    private readonly options: {
      apps: Pick<AppStore, 'get'>;
      timelines?: Pick<TimelineStore, 'list'>;
      journal?: { list(ref: AppRef): Promise<RepairRun[]> };
    },
  ) {}

  async of(record: AppRecord, { told, at }: AlertRow): Promise<Incident> {
    const { timelines, journal } = this.options;
    const { view, statefulSet: set } = record;
    const page = await timelines?.list(view.ref, { limit: MAX_ENTRIES });
    const runs = await journal?.list(view.ref);
    return { told, alertedAt: at, timeline: page?.items ?? [], runs, set };
  }

  /** The notification that replaces the digest of these alerts. */
  async endOfDigest(rows: AlertRow[]): Promise<Notice> {
    const apps: DigestEnd[] = [];
    for (const own of groupBy(rows, it => it.app ?? it.subject)) {
      const ref = own[0].app ? parseAppId(own[0].app) : undefined;
      const record = ref && this.options.apps.get(ref);
      const isDeleted = Boolean(ref && !record);
      const loss = own.find(isDeleted ? lossOf : certainLossOf);
      const restoredTo =
        record && loss && restoredTimeOf(await this.of(record, loss));
      apps.push({ ref, isDeleted, wasLost: Boolean(loss), restoredTo });
    }
    return endOfDigest(apps);
  }
}
