import type {
  AppView,
  RepairRun,
} from '@stateful-apps/backstage-plugin-common';

/** Another backend replica learns of an approval within this time. */
const LAG_MS = 2_500;
const QUIET = [
  'snapshot-volumes',
  'delete-snapshot',
  'copy-snapshot',
  'delete-copy',
  'delete-claim',
  'renew-certificate',
  'force-leave',
];

function isAlarming({
  state,
  waitsFor,
  next,
}: AppView['identities'][number]): boolean {
  return (
    state === 'needs-person' ||
    /manually|rescue/.test(`${waitsFor} ${next?.sentence}`)
  );
}

/** Neither a quorum repair nor a backup of the emptied cluster ends a loss, and their plans report that. */
function hasEarlierLoss({ plan: { loss, backup } }: RepairRun): boolean {
  return Boolean(
    (backup?.holds ?? 'expected') !== 'expected' ||
    (backup?.afterLossAt ?? loss?.sentence.includes('from before the loss')),
  );
}

/** Whether a notification reports the end of a problem, to owners or administrators. */
export function isAllClear(title: string): boolean {
  return /healthy again|problems have ended/.test(title);
}

/** When the status must show the run. */
function periodOf(run: RepairRun): [number, number] {
  return [Date.parse(run.approvedAt) + LAG_MS, Date.parse(run.endedAt!)];
}

/** What users were told about an app during one run. The real-cluster tests share it. */
export class StatusLog {
  readonly views: AppView[] = [];
  readonly alerts: Array<{ at: number; title: string }> = [];
  /** Set by a test that adds a failure, which the status then has to report. */
  hasFault = false;
  #wasGone = false;

  /** Takes a message of the app's event stream. */
  add(message: { type: string; view?: AppView }): void {
    if (message.view) this.views.push(message.view);
    if (message.type === 'gone') this.#wasGone = true;
  }

  /** Whether the status has caught up with the end of the run. */
  get isSettled(): boolean {
    const { verdict, operation } = this.views.at(-1) ?? {};
    return (
      operation?.state !== 'running' &&
      ['healthy', 'needs-person'].includes(verdict?.state ?? '')
    );
  }

  /** @throws Error with each status and alert that misreported the run. */
  check(run: RepairRun): void {
    const isQuiet =
      QUIET.includes(run.request.repair) ||
      run.plan.steps.every(it => it.action?.type === 'apply-settings');
    const isSmooth = run.state === 'done' && !this.hasFault;
    const faults = new Set(
      isQuiet
        ? []
        : [
            ...this.#wrongStatuses(run, isSmooth),
            ...this.#wrongAlerts(run, isSmooth),
          ],
    );
    if (isSmooth && this.#wasGone)
      faults.add('The app was reported as deleted.');
    if (isSmooth && this.views.length === 0)
      faults.add('No status was recorded.');
    if (faults.size > 0)
      throw new Error(
        `The status misreported ${run.request.repair}:\n${[...faults].join('\n')}`,
      );
  }

  #wrongStatuses(run: RepairRun, isSmooth: boolean): string[] {
    const [from, to] = periodOf(run);
    // A rescue that only retains the volume leaves its PVC Terminating.
    const remaining =
      run.plan.steps.every(it => it.action?.type === 'reserve-volume') &&
      'VolumeTerminating';
    const faults: string[] = [];
    // A fault from before the run shows until the run has resolved it.
    let earlier: string | undefined = this.views[0]?.verdict.reason;
    for (const { verdict, identities, operation, sentAt } of this.views) {
      const { state, reason, sentence, next } = verdict;
      const at = Date.parse(sentAt!);
      const fault = (what: string) =>
        faults.push(`${what}: ${state} ${reason}: ${sentence}`);
      if (reason !== earlier) earlier = undefined;
      if (at < from && operation?.id !== run.id) continue;
      const isEarlierLoss = reason === 'RecreatedEmpty' && hasEarlierLoss(run);
      if (at >= to) {
        if (
          isSmooth &&
          state === 'needs-person' &&
          !earlier &&
          !isEarlierLoss &&
          reason !== remaining
        )
          fault('An alarm after the run');
        continue;
      }
      if (state === 'healthy') fault('Healthy before the end');
      if (!/, step \d+ of \d+\..* clients /i.test(sentence))
        fault('No step, or no word of clients');
      if (next?.requests) fault('Suggests a second operation');
      if (!isSmooth || (earlier === reason && reason !== 'OperationRunning'))
        continue;
      if (isEarlierLoss) continue;
      // A busy test host is a fault that the run did not cause.
      if (state === 'unknown' && sentence.includes('API server')) continue;
      // Without Raft pre-vote, a follower that returns can force an election that no plan announces.
      if (reason !== 'OperationRunning' && reason !== 'Electing')
        fault('An expected effect reads as a fault');
      for (const it of identities.filter(isAlarming))
        fault(`An alarm for ${it.name} (${it.reason})`);
    }
    return faults;
  }

  #wrongAlerts(run: RepairRun, isSmooth: boolean): string[] {
    const [from, to] = periodOf(run);
    const isFalse =
      isSmooth && this.views.every(it => it.verdict.state !== 'needs-person');
    return this.alerts
      .filter(
        ({ at, title }) => at > from && (isAllClear(title) ? at < to : isFalse),
      )
      .map(({ title }) => `A wrong alert: ${title}`);
  }
}
