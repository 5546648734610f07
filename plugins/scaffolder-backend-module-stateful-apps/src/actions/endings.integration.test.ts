import { loadFixture, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { backendError } from '../__testUtils__/backendError';
import { createHealthyHarness } from '../__testUtils__/createHealthyHarness';
import { fixtureView } from '../__testUtils__/fixtureView';

const ref = { cluster: 'practice', namespace: 'course', name: 'consul' };
const reason = 'Test';
const NOT_STARTED = /has not started\./;
const CONTINUES = /continues without this task\./;
const ENDED = /has ended\./;
const UNKNOWN = /is unknown, and it may be running\./;
const CANCELLED = /is cancelled, and stops before its next step\./;
const STATES = [NOT_STARTED, CONTINUES, CANCELLED, ENDED, UNKNOWN];

const RUN_LINK = /\[Open the \w+\]\(<https:\S+\?repair=[\w-]+>\)/;
const repairCalls = { start: 'approveRepair', read: 'getRepair' };
const lossless = (fixture, input) => ({
  ...repairCalls,
  fixture,
  input: { ...input, reason },
});
const approved = request => ({
  ...repairCalls,
  secrets: {
    statefulAppsConsent: JSON.stringify({
      app: ref,
      approval: {
        id: '0b9f3c1e-52a7-4d60-8e14-7c2d9a6b5f30',
        request,
        planId: 'read',
        expiresAt: '2026-11-22T10:12:31Z',
        name: 'consul',
        acceptsLoss: true,
        reason,
      },
    }),
  },
});

/** Every action that starts or follows a run, with the calls that start and read it. */
const ACTIONS = {
  'consul:repair': approved({ repair: 'quorum' }),
  'consul:restore': {
    ...approved({ repair: 'restore', backup: 'b' }),
    input: { backup: 'b' },
  },
  operation: lossless('web-two-identities', { operation: 'restart' }),
  'pod:restart': lossless('consul-no-volume', { ordinal: 1 }),
  'consul:remove-peer': lossless('consul-ghost-peer', {}),
  'consul:rejoin': lossless('consul-ghost-peer', {}),
  'consul:backup': { start: 'create', read: 'getRun', isJob: true },
  'consul:rehearse': { start: 'rehearse', read: 'list', isJob: true },
  'restore-test': { start: 'start', read: 'get', isJob: true },
};

describe.each(Object.entries(ACTIONS))('a task of %s', (name, action) => {
  const { fixture, input, secrets, isJob } = action;
  const link = isJob ? /\]\(<https:\S+\?tab=protection>\)/ : RUN_LINK;
  let rig;
  let abort;
  let service;

  beforeEach(() => {
    rig = createHealthyHarness('consul');
    rig.onSleep = undefined;
    if (fixture) rig.apps.views = [fixtureView(fixture)];
    rig.apps.repairs.inputs = [
      fixture ? loadFixture(fixture) : quorumLostInputs(),
    ];
    service = isJob ? rig.apps.backups : rig.apps;
  });

  const runs = () => [...rig.apps.repairs.runs, ...rig.apps.backups.started];
  const cancel = () => abort.abort();
  const cancellers = () =>
    rig.apps.calls
      .filter(it => it.name === 'cancelRepair')
      .map(it => it.user.type);
  const timeOut = () => (rig.now += 3_600_000);
  /** Keeps a run before its first step. */
  const holdRun = () =>
    jest
      .spyOn(rig.apps.repairs, 'look')
      .mockImplementation(() => structuredClone(runs()[0]));

  function attempt(more = {}) {
    abort = new AbortController();
    return rig.run(
      `stateful-apps:${name}`,
      { ...ref, ...input },
      { secrets, signal: abort.signal, ...more },
    );
  }

  /** Wraps a method of the backend. */
  function intercept(method, wrapper) {
    const real = service[method].bind(service);
    return jest
      .spyOn(service, method)
      .mockImplementation((...args) => wrapper(() => real(...args), ...args));
  }

  const failReads = errorOf =>
    intercept(action.read, async (read, ...args) => {
      const error = runs().length > 0 && (await errorOf(args.at(-1)));
      if (error) throw error;
      return read();
    });

  function neverEnd() {
    rig.apps.backups.neverEnds = true;
    rig.apps.repairs.end = { state: 'running' };
  }

  function endWell() {
    rig.apps.backups.neverEnds = false;
    rig.apps.backups.failure = undefined;
    rig.apps.repairs.end = { state: 'done', why: 'All steps are done.' };
    // The stale peer is gone once its run is done.
    rig.onSleep = () => {
      if (name === 'consul:rejoin' && runs()[0]?.state === 'done')
        rig.apps.views = [fixtureView('consul-no-volume')];
    };
  }

  function endBadly() {
    rig.apps.backups.failure = 'A node left.';
    rig.apps.repairs.end = { state: 'stopped', why: 'A node left.' };
  }

  const ENDINGS = {
    'a refusal': [
      NOT_STARTED,
      /Not now\./,
      () =>
        intercept(action.start, async () => {
          throw await backendError(409, 'Not now.');
        }),
    ],
    'a token that expired before the start': [
      NOT_STARTED,
      /sign-in expired/,
      () =>
        intercept(action.start, async () => {
          throw await backendError(401, 'Expired.');
        }),
    ],
    'Cancel while the run starts': [
      isJob ? CONTINUES : CANCELLED,
      /^The task was cancelled/,
      () => {
        neverEnd();
        holdRun();
        intercept(action.start, (start, ...args) => {
          cancel();
          args.at(-1).signal?.throwIfAborted();
          return start();
        });
      },
    ],
    'Cancel during the run': [
      isJob ? CONTINUES : CANCELLED,
      /^The task was cancelled/,
      () => {
        neverEnd();
        holdRun();
        rig.onSleep = cancel;
      },
    ],
    'Cancel just after the run has ended': [
      ENDED,
      /^The task was cancelled/,
      () => {
        neverEnd();
        rig.onSleep = () => {
          runs()[0].state = isJob ? 'failed' : 'stopped';
          cancel();
        };
      },
    ],
    'Cancel while the backend is lost': [
      UNKNOWN,
      /^The task was cancelled/,
      () => {
        failReads(() => new TypeError('fetch failed'));
        jest
          .spyOn(rig.apps, 'cancelRepair')
          .mockRejectedValue(new TypeError('fetch failed'));
        rig.onSleep = cancel;
      },
    ],
    'a run that fails': [ENDED, /A node left\./, endBadly],
    'a timeout': [
      CONTINUES,
      /Select Retry to wait again/,
      () => {
        neverEnd();
        rig.onSleep = timeOut;
      },
    ],
    'a lost backend': [
      UNKNOWN,
      /fetch failed/,
      () => {
        failReads(() => new TypeError('fetch failed'));
        rig.onSleep = timeOut;
      },
    ],
    'a lost permission': [
      UNKNOWN,
      /You may not\./,
      () => failReads(() => backendError(403, 'You may not.')),
    ],
  };

  it.each(Object.entries(ENDINGS))(
    'says what became of its run after %s',
    async (_, [state, cause, arrange]) => {
      arrange();
      const { message, stack } = await attempt().catch(error => error);
      expect(message).toMatch(cause);
      expect(STATES.filter(it => it.test(message))).toEqual([state]);
      expect(message).toMatch(state === NOT_STARTED ? /\[Open / : link);
      expect(stack).not.toMatch(/\n\s+at /);
      expect(runs()).toHaveLength(state === NOT_STARTED ? 0 : 1);
      expect(cancellers()).toEqual(state === CANCELLED ? ['user'] : []);
    },
  );

  if (!isJob) {
    it('lets a run finish that is past its point of no return', async () => {
      neverEnd();
      rig.onSleep = () => {
        runs()[0].plan.steps[0].isPointOfNoReturn = true;
        cancel();
      };
      await expect(attempt()).rejects.toThrow(
        /continues without.*past its point of no return/s,
      );
      expect(cancellers()).toEqual([]);
    });

    it('shows no name of a key, a token or a service', async () => {
      const note = { text: 'Freed: 1 (marked).', countsOnly: 'Freed: 1.' };
      const items = [{ name: 'marked', change: 'added' }];
      const totals = { added: 1, changed: 0, removed: 0 };
      const changes = {
        keys: totals,
        warnings: [
          {
            code: 'prefix-siblings',
            message: 'More.',
            count: 1,
            names: ['marked'],
          },
        ],
        records: [{ type: 'tokens', title: 'ACL tokens', totals, items }],
      };
      endWell();
      rig.apps.repairs.end = { state: 'done', why: note.text, changes };
      jest.spyOn(rig.apps.backups, 'diff').mockResolvedValue({ changes });
      const look = rig.apps.repairs.look.bind(rig.apps.repairs);
      rig.apps.repairs.look = id => {
        runs()[0].steps[0].notes = [note];
        return look(id);
      };
      const texts = [];
      // A dry run, the run, and a retry that finds it done.
      for (const more of [{ isDryRun: true }, {}, {}]) {
        if (texts.length === 1) rig.checkpoints.clear();
        const error = await attempt(more).catch(it => it.message);
        texts.push(JSON.stringify([error, rig.log, rig.outputs]));
      }
      expect(texts.join()).toContain(note.countsOnly);
      expect(texts.join()).not.toContain('marked');
    });

    it('says that its user may not cancel the run', async () => {
      neverEnd();
      holdRun();
      jest
        .spyOn(rig.apps, 'cancelRepair')
        .mockRejectedValue(await backendError(403, 'You may not.'));
      rig.onSleep = cancel;
      await expect(attempt()).rejects.toThrow(
        /continues without.*could not be cancelled.*You may not/s,
      );
    });
  }

  it('follows its run to the end after the token has expired, and links to it', async () => {
    endWell();
    failReads(
      ({ credentials }) =>
        credentials.principal.type === 'user' && backendError(401, 'Expired.'),
    );
    await attempt();
    expect(rig.log).toMatch(/https:\S+\?(repair=run-1|tab=protection)/);
  });

  it('follows the same run when it is retried or recovered', async () => {
    neverEnd();
    rig.onSleep = timeOut;
    await expect(attempt()).rejects.toThrow(CONTINUES);
    endWell();
    await attempt();
    expect(runs()).toHaveLength(1);
  });

  it('does not deny its run if a retry cannot reach the backend', async () => {
    neverEnd();
    rig.onSleep = timeOut;
    await expect(attempt()).rejects.toThrow(CONTINUES);
    rig.onSleep = timeOut;
    rig.apps.views = [new TypeError('fetch failed')];
    failReads(() => new TypeError('fetch failed'));
    const { message } = await attempt().catch(error => error);
    // rejoin looks for its run only once it finds a stale peer.
    expect(UNKNOWN.test(message)).toBe(name !== 'consul:rejoin');
    expect(message).not.toMatch(/not changed|not started/);
  });

  it('does not deny a run whose start got no answer', async () => {
    const lost = new TypeError('fetch failed');
    const start = intercept(action.start, async (send, _ref, approval) => {
      if (runs().length === 0) (await send()).id = approval.id;
      throw lost;
    });
    const list = jest.spyOn(rig.apps, 'getRepairs');
    rig.onSleep = () => list.mockRejectedValue(lost);
    await expect(attempt()).rejects.toThrow(UNKNOWN);
    start.mockRestore();
    list.mockRestore();
    endWell();
    await attempt();
    // A job has no ID before it starts, and a second one changes no data.
    expect(runs()).toHaveLength(isJob ? 2 : 1);
  });
});
