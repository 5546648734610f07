import { MemberCase, memberInputs } from '../__fixtures__/memberInputs';
import {
  ANNOTATION_ACCEPTED_LOSS,
  AppInputs,
  MemberRecord,
  RepairRequest,
} from '../common';
import { planRepair } from '../operations/plan/planRepair';
import { assessApp } from '../status/assessApp';
import { createContext } from '../status/createContext';
import { findLosses } from '../status/losses/findLosses';
import { nextMemberRecord } from '../status/records/nextMemberRecord';

type Storage = 'pvc' | 'emptyDir' | 'container';

const START = Date.parse(memberInputs().now.replace(/\.\d+/, ''));
const at = (seconds: number) => new Date(START + seconds * 1000).toISOString();
const EMPTY: MemberCase = { applied: 0, hasLeader: false, role: 'follower' };

/** Three members, whose storage a test replaces. Times are seconds. */
class App {
  record?: MemberRecord;
  acceptedAt?: number;
  edit?: (inputs: AppInputs) => void;
  inputs!: AppInputs;
  readonly #emptied = new Map<number, { since: number; readyAt: number }>();

  constructor(private readonly storage: Storage = 'pvc') {}

  empty(ordinal: number, since: number, readyAt = since + 10): this {
    this.#emptied.set(ordinal, { since, readyAt });
    return this;
  }

  /** Observes the app, and returns the reason of its status. */
  see(seconds: number, ...reports: Parameters<typeof memberInputs>): string {
    const inputs = memberInputs(...reports);
    inputs.now = at(seconds);
    for (const probe of inputs.reports!.values()) probe.at = inputs.now;
    if (this.storage === 'container')
      inputs.statefulSet.app.data!.inMemory = true;
    if (this.acceptedAt)
      inputs.statefulSet.annotations[ANNOTATION_ACCEPTED_LOSS] = at(
        this.acceptedAt,
      );
    for (const pod of inputs.pods) this.#replace(inputs, pod, seconds);
    this.edit?.(inputs);
    const next = nextMemberRecord(this.record, inputs);
    this.record = JSON.parse(JSON.stringify(next));
    this.inputs = { ...inputs, memberRecord: this.record };
    return this.verdict.reason;
  }

  get verdict() {
    return assessApp(this.inputs, 1).verdict;
  }

  #replace(inputs: AppInputs, pod: AppInputs['pods'][0], seconds: number) {
    const volume = pod.volumes.find(it => it.claimName)!;
    const claim = inputs.claims.find(it => it.name === volume.claimName)!;
    if (this.storage === 'emptyDir') {
      volume.source = 'emptyDir';
      delete volume.claimName;
      inputs.statefulSet.claimTemplates = [];
    }
    const { since, readyAt = 0 } = this.#emptied.get(pod.ordinal!) ?? {};
    if (since === undefined) return;
    const isReady = seconds >= readyAt;
    Object.assign(
      pod.conditions.find(it => it.type === 'Ready')!,
      {
        status: isReady ? 'True' : 'False',
        lastTransitionTime: at(isReady ? readyAt : since),
      },
    );
    pod.containers[0].startedAt = at(since);
    if (this.storage === 'container') {
      pod.containers[0].restartCount = since;
      return;
    }
    const probe = inputs.reports!.get(pod.uid)!;
    pod.uid += since;
    pod.creationTimestamp = at(since);
    (inputs.reports as Map<string, unknown>).set(pod.uid, probe);
    if (this.storage === 'emptyDir') return;
    claim.uid += since;
    claim.volumeName = `pvc-${claim.uid}`;
    claim.creationTimestamp = at(since);
  }
}

function seen(storage?: Storage): App {
  const app = new App(storage);
  expect(app.see(0)).toBe('Healthy');
  return app;
}

function lost(storage?: Storage): App {
  const app = seen(storage).empty(1, 100).empty(2, 101);
  app.see(103, ['silent', EMPTY, EMPTY]);
  return app;
}

describe.each<Storage>(['pvc', 'emptyDir', 'container'])(
  'members with their data on a %s',
  storage => {
    it('require action once a majority was emptied, until the loss is accepted', () => {
      const app = lost(storage);
      expect(app.see(120)).toBe('MajorityEmptied');
      expect(app.see(90 * 86_400)).toBe('MajorityEmptied');
      expect(app.verdict).toMatchObject({
        state: 'needs-person',
        sentence: expect.stringContaining(
          'may differ. The old data is on consul-persistent-0.',
        ),
        next: {
          sentence: expect.stringContaining('before anything replaces it'),
          command: expect.stringContaining(ANNOTATION_ACCEPTED_LOSS),
        },
      });
      app.acceptedAt = 99;
      expect(app.see(91 * 86_400)).toBe('MajorityEmptied');
      app.acceptedAt = 200;
      expect(app.see(92 * 86_400)).toBe('Healthy');
    });

    it('resync from a survivor, if empty members cannot outvote it', () => {
      const app = lost(storage);
      const defers = { defersToData: true };
      expect(app.see(110, ['silent', EMPTY, EMPTY], {}, defers)).toBe(
        'MajorityEmptied',
      );
      expect(app.verdict.next?.sentence).toContain('get every member running');
      expect(app.see(115, [{ applied: 0 }], {}, defers)).toBe(
        'MajorityEmptied',
      );
      expect(app.see(120, [], {}, defers)).toBe('Healthy');
    });

    it('do not resync without a survivor', () => {
      const app = lost(storage).empty(0, 104);
      expect(app.see(120, [], {}, { defersToData: true })).toBe(
        'MajorityEmptied',
      );
    });

    it('are quiet when each catches up before the next is emptied', () => {
      const app = seen(storage);
      for (const ordinal of [2, 1, 0]) {
        const since = 200 - ordinal * 10;
        const starting: MemberCase[] = [];
        starting[ordinal] = EMPTY;
        // The next pod stops before a query shows that this one has caught up.
        app.empty(ordinal, since).see(since + 5, starting);
      }
      expect(app.see(300)).toBe('Healthy');
    });

    it('require action if a ready member had not caught up', () => {
      const app = seen(storage).empty(0, 100);
      app.see(1000, [{ applied: 450 }]);
      app.empty(2, 1001).see(1002, [{ applied: 450 }, {}, EMPTY]);
      expect(app.see(2000)).toBe('MajorityEmptied');
      expect(app.verdict.sentence).toContain('is on consul-persistent-1.');
    });

    it('raise nothing for replacements before the first observation', () => {
      const app = new App(storage).empty(1, 100).empty(2, 101);
      expect([app.see(120), app.see(130)]).toEqual(['Healthy', 'Healthy']);
    });

    it.each([
      ['together', 103, 900, 'MajorityEmptied'],
      ['in turn', 110, 900, 'Healthy'],
      ['apart, and the log is shorter', 5000, 30, 'MajorityEmptied'],
      ['apart', 5000, 900, 'Healthy'],
    ])('were emptied %s during a gap', (_, second, index, reason) => {
      const app = seen(storage).empty(1, 100).empty(2, second);
      const log = { applied: index, committed: index };
      app.see(9000, ['silent', 'silent', 'silent']);
      expect(app.see(9001, [{ applied: 900 }, log, log])).toBe(reason);
    });
  },
);

describe('an emptied majority', () => {
  const OWN = { members: [{ id: 'm1' }, { id: 'm2' }] };

  it('is found after a gap if it has left the old member out', () => {
    const app = seen().empty(1, 100).empty(2, 5000);
    expect(app.see(9000, [{}, OWN, OWN])).toBe('MajorityEmptied');
  });

  it('is found by readiness if the members cannot be queried', () => {
    const blocked = { accessProblem: 'A client certificate is required.' };
    const app = new App();
    app.edit = inputs => delete inputs.reports;
    app.see(0, [], blocked);
    app.empty(0, 50).see(55, [], blocked);
    app.see(70, [], blocked);
    expect(app.empty(1, 100).see(102, [], blocked)).toBe('AccessPrevented');
    expect(app.empty(2, 103).see(104, [], blocked)).toBe('MajorityEmptied');
  });

  it('is found if the data directory is unknown', () => {
    const app = new App();
    app.edit = inputs => delete inputs.statefulSet.app.data;
    app.see(0);
    expect(app.empty(1, 100).empty(2, 100).see(200)).toBe('MajorityEmptied');
  });

  it('compares positions by their epoch first', () => {
    const app = new App();
    app.see(0, [], {}, { epoch: 3 });
    app.empty(1, 100).empty(2, 5000);
    const log = { applied: 1, committed: 1, epoch: 4 };
    expect(app.see(9000, [], {}, log)).toBe('Healthy');
  });

  it('is not assumed for volumes that were restored', () => {
    const app = seen();
    app.edit = inputs => (inputs.claims = []);
    app.see(50, ['down', 'down', 'down']);
    app.edit = ({ claims }) => claims.forEach(it => (it.hasDataSource = true));
    app.empty(0, 100).empty(1, 100).empty(2, 100);
    expect(app.see(120, [], {}, { applied: 9, committed: 9 })).toBe('Healthy');
  });

  it('is not assumed for PVCs that were only out of sight', () => {
    const app = seen();
    app.edit = inputs => (inputs.claims = []);
    app.see(50);
    delete app.edit;
    expect(app.see(60)).toBe('Healthy');
  });

  it('is not assumed if the member was removed before it was emptied', () => {
    const app = seen();
    app.see(50, ['down', OWN, OWN]);
    app.empty(0, 100).see(102, [EMPTY, OWN, OWN]);
    expect(app.see(120)).toBe('Healthy');
  });

  it('is not assumed while a majority of five has the data', () => {
    const five = { members: [0, 1, 2, 3, 4].map(it => ({ id: `m${it}` })) };
    const app = new App();
    app.see(0, [], {}, five);
    app.empty(0, 100).empty(2, 100).see(102, [EMPTY, {}, EMPTY], {}, five);
    expect(app.record?.lost).toBeUndefined();
  });

  it('stops naming a survivor that was emptied too', () => {
    const app = lost();
    app.see(120);
    expect(app.empty(0, 200).see(220)).toBe('MajorityEmptied');
    expect(app.verdict.sentence).toContain('No member is known to have');
  });

  it('is reported again after an accepted loss', () => {
    const app = lost();
    app.see(120);
    app.acceptedAt = 130;
    expect(app.empty(0, 200).empty(1, 200).see(900)).toBe('MajorityEmptied');
    expect(app.verdict.sentence).toContain('is on consul-persistent-2.');
  });

  it('excuses no emptied PVC', () => {
    const app = lost();
    app.see(120);
    const { uid: setUid } = app.inputs.statefulSet;
    const claims = app.inputs.claims
      .filter(it => !it.name.endsWith('-0'))
      .map(({ name }) => ({ name, uid: 'earlier', setUid }));
    app.inputs.claimRecord = { setUid, source: '', claims };
    expect(findLosses(createContext(app.inputs))).toHaveLength(2);
  });

  it.each<[RepairRequest, true | undefined]>([
    [{ repair: 'restart-pod', ordinal: 0 }, true],
    [{ repair: 'restart' }, true],
    [{ repair: 'restart-pod', ordinal: 2 }, undefined],
  ])('gives %j a required risk: %s', (request, isRequired) => {
    const app = lost();
    const risk = () =>
      planRepair(app.inputs, request).risks?.find(
        it => it.code === 'SurvivorStopped',
      );
    app.see(120);
    expect(risk()?.isRequired).toBe(isRequired);
    app.acceptedAt = 130;
    app.see(140);
    expect(risk()).toBeUndefined();
  });
});
