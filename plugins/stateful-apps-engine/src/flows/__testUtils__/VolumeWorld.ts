import { Data, RestoredApp } from '../../operations/__testUtils__/RestoredApp';
import { overviewOf } from '../../recommendations/advise';
import { World } from './World';

const PVC = 'data-db-0';

/** The signs that another tool leaves on a PVC that it has filled or chosen. */
const SIGNS = [
  { hasDataSource: true },
  { choseVolume: true },
  { labels: { 'velero.io/restore-name': 'r' } },
];

/** One replica with snapshots. A volume's first write names its data, and each new volume gets one at once. */
export class VolumeWorld implements World {
  readonly events = [
    ...['write', 'copy', 'copy', 'copy', 'lose', 'lose', 'move', 'move badly'],
    ...['answer', 'accept', 'restore', 'take the offer', 'undo'],
  ];
  readonly app = new RestoredApp(1);
  readonly sets: string[] = [];
  /** The data that nobody has given up. */
  expected: number;

  constructor() {
    this.app.write();
    this.expected = this.present;
  }

  get present(): number {
    return this.nameOf(PVC);
  }

  get isMissing(): boolean {
    return this.present !== this.expected;
  }

  nameOf(volume: string): number {
    return this.app.data.get(volume)![0];
  }

  play(event: string, choice: number): void {
    const { app } = this;
    app.fault = undefined;
    const pick = <T>(all: T[]): T | undefined => all[choice % all.length];
    const view = app.view();
    if (event === 'write') app.write();
    if (event === 'copy') this.sets.push(app.snapshot(choice % 3 > 0));
    if (event === 'lose') this.#fill(() => app.lose(PVC));
    if (event === 'move' && !view.loss)
      app.replace(PVC, app.data.get(PVC)!, pick(SIGNS)!);
    if (event === 'move badly')
      this.#fill(() => app.replace(PVC, [] as Data, pick(SIGNS)!));
    if (event === 'answer' && view.loss?.question) {
      const key = this.isMissing ? 'lost' : 'kept';
      app.annotate(
        `stateful-apps.io/data-${key}`,
        view.loss.question.changes.join(),
      );
    }
    if (event === 'accept' && view.loss && !view.loss.question) {
      app.acceptLoss();
      this.expected = this.present;
    }
    const source = {
      restore: pick(this.sets),
      'take the offer': view.verdict.next?.requests?.[0]?.snapshot,
      undo: pick([...app.data.keys()].filter(it => it.includes('-replaced-'))),
    }[event];
    if (source) this.#restore(source);
  }

  restart(fault?: RestoredApp['fault']): void {
    this.app.fault = fault;
    this.app.wait();
  }

  report() {
    const { verdict } = this.app.view();
    const inputs = this.app.inputs();
    const lastAt = inputs.snapshots!.items.findLast(it => it.auto)?.takenAt;
    const status = { state: lastAt ? 'ok' : 'none', lastAt } as const;
    const { protection } = overviewOf({
      ...inputs,
      mustSurvive: [],
      snapshotSchedule: { state: 'active', status },
    });
    const offer = verdict.next?.requests?.[0]?.snapshot;
    return {
      state: verdict.state,
      protection: protection.state,
      saysLost: verdict.reason === 'VolumeLost',
      ...(offer && {
        offerHasData: this.nameOf(`${PVC}-${offer}`) === this.expected,
      }),
    };
  }

  #fill(replace: () => void): void {
    replace();
    this.app.write();
  }

  /** A plan gives the present data up, unless it says that the loss stays. */
  #restore(snapshot: string): void {
    const request = { repair: 'restore-volumes', snapshot } as const;
    const { risks = [] } = this.app.plan(request);
    const keepsLoss = JSON.stringify(risks).includes('after that loss');
    const wasMissing = this.isMissing;
    if (this.app.operate(request) && !keepsLoss && !wasMissing)
      this.expected = this.present;
  }
}
