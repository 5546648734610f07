import { chartApp } from '../../__testUtils__/chartApp';
import { StoredTest } from '../../common';
import { testAlert } from '../../notifications';
import { withSnapshots } from '../../operations/__testUtils__/withSnapshots';
import { expiredSnapshots } from '../../operations/planners/snapshots/expiredSnapshots';
import { supersededTests } from '../../protection';
import { overviewOf } from '../../recommendations/advise';
import { assessApp } from '../../status/assessApp';
import { createContext } from '../../status/createContext';
import { nextClaimRecord } from '../../status/losses/findLosses';
import { dueTest, judgeTestEnd, planTest } from '..';

export const HOUR = 3_600_000;
export const WEEK = 7 * 24 * HOUR;
export const ID = '0123456789ab';

export const POSTGRES = {
  image: 'postgres:17',
  claims: { data: '/var/lib/postgresql/data' },
};

/** A scheduled app, whose tests end as a test says. */
export class TestedApp {
  readonly inputs: any;
  told?: string;
  readonly #snapshot;
  #count = 0;

  constructor(options: object = POSTGRES) {
    this.inputs = withSnapshots(chartApp(options));
    [this.#snapshot] = this.inputs.snapshots.items;
    this.inputs.snapshots.items = [];
    this.inputs.autoscalers = [];
    this.inputs.restoreTests = { tests: [], schedule: '7d', maxBytes: 2 ** 32 };
    this.takeSet();
  }

  get view() {
    return { ...assessApp(this.inputs, 1), ...overviewOf(this.inputs) };
  }

  get status() {
    return this.view.protection!.test!;
  }

  get due(): StoredTest | undefined {
    return dueTest(this.inputs, { id: ID });
  }

  plan(request = {}): any {
    return planTest(this.inputs, request, { id: ID, trigger: 'manual' });
  }

  pass(ms: number): void {
    const { inputs } = this;
    inputs.claimRecord = nextClaimRecord(createContext(inputs), false);
    inputs.now = new Date(Date.parse(inputs.now) + ms).toISOString();
  }

  /** Takes a scheduled set an hour from now, and returns its name. */
  takeSet(): string {
    this.pass(HOUR);
    const { claims, snapshots, now } = this.inputs;
    const set = `set-${++this.#count}`;
    for (const { name: claim, uid: claimUid } of claims)
      snapshots.items.push({
        ...this.#snapshot,
        ...{ name: `${claim}-${set}`, uid: `${claim}-${set}`, claim, set },
        ...{ takenAt: now, creationTimestamp: now },
        auto: { installation: 'own', claimUid, setSize: claims.length },
      });
    const status = { state: 'ok', lastAt: now };
    this.inputs.snapshotSchedule = { state: 'active', status };
    this.pass(1000);
    return set;
  }

  /** Ends the test that is due, or else one of the newest set, with a termination message or an outcome. */
  run(end: string | object, request?: object): StoredTest {
    const test = (!request && this.due) || this.plan(request).test;
    this.pass(60_000);
    const { inputs } = this;
    const outcome =
      typeof end === 'string'
        ? judgeTestEnd(inputs, test, { exitCode: 0, message: end, log: '' })
        : end;
    const dueAgainAt = new Date(Date.parse(inputs.now) + WEEK).toISOString();
    const ended = { ...test, ...outcome, finishedAt: inputs.now, dueAgainAt };
    const tests = [ended, ...inputs.restoreTests.tests];
    const superseded = supersededTests(tests, Date.parse(inputs.now));
    inputs.restoreTests.tests = tests.filter(it => !superseded.includes(it));
    return ended;
  }

  /** Replaces each PVC with an empty one. */
  loseVolumes(): void {
    this.pass(HOUR);
    const { claims, persistentVolumes, now } = this.inputs;
    claims.forEach((claim, index) => {
      const uid = `new-${++this.#count}`;
      const volumeName = `pvc-${uid}`;
      Object.assign(claim, { uid, volumeName, creationTimestamp: now });
      Object.assign(persistentVolumes[index], { name: volumeName, uid });
    });
    this.pass(HOUR);
  }

  /** The notice that the owners get now, if any. */
  alert() {
    const item = { view: this.view, now: this.inputs.now, delayMs: 0 };
    const finding = testAlert(item, this.told);
    if (!finding || finding.told === this.told) return undefined;
    this.told = finding.told;
    return finding.notice;
  }

  /** Applies a retention of the last two sets, and returns those that remain. */
  prune(): string[] {
    const { snapshots } = this.inputs;
    const expired = expiredSnapshots(this.inputs, {
      installation: 'own',
      retention: { last: 2, daily: 0, weekly: 0 },
      stuck: [],
    });
    snapshots.items = snapshots.items.filter(it => !expired.includes(it));
    return [...new Set<string>(snapshots.items.map(it => it.set))];
  }
}
