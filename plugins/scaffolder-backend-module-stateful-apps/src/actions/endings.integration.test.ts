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
const STATES = [NOT_STARTED, CONTINUES, ENDED, UNKNOWN];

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
};

describe.each(Object.entries(ACTIONS))('a task of %s', (name, action) => {
  const { fixture, input, secrets, isJob } = action;
  const link = isJob ? /\]\(<https:\S+\?tab=backups>\)/ : RUN_LINK;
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

  function attempt() {
    abort = new AbortController();
    return rig.run(
      `stateful-apps:${name}`,
      { ...ref, ...input },
      { secrets, signal: abort.signal },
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
      CONTINUES,
      /^The task was cancelled/,
      () => {
        neverEnd();
        intercept(action.start, (start, ...args) => {
          cancel();
          args.at(-1).signal?.throwIfAborted();
          return start();
        });
      },
    ],
    'Cancel during the run': [
      CONTINUES,
      /^The task was cancelled/,
      () => {
        neverEnd();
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
        rig.onSleep = cancel;
      },
    ],
    'a run that fails': [ENDED, /A node left\./, endBadly],
    'a timeout': [
      CONTINUES,
      /Select Retry to wait again/,
      () => {
        neverEnd();
        rig.onSleep = () => (rig.now += 3_600_000);
      },
    ],
    'a lost backend': [
      UNKNOWN,
      /fetch failed/,
      () => {
        failReads(() => new TypeError('fetch failed'));
        rig.onSleep = () => (rig.now += 3_600_000);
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
      expect(rig.apps.calls.map(it => it.name)).not.toContain('cancelRepair');
    },
  );

  it('follows its run to the end after the token has expired, and links to it', async () => {
    endWell();
    failReads(
      ({ credentials }) =>
        credentials.principal.type === 'user' && backendError(401, 'Expired.'),
    );
    await attempt();
    expect(rig.log).toMatch(/https:\S+\?(repair=run-1|tab=backups)/);
  });

  it('follows the same run when it is retried or recovered', async () => {
    neverEnd();
    rig.onSleep = cancel;
    await expect(attempt()).rejects.toThrow(CONTINUES);
    endWell();
    await attempt();
    expect(runs()).toHaveLength(1);
  });

  it('does not deny its run if a retry cannot reach the backend', async () => {
    neverEnd();
    rig.onSleep = cancel;
    await expect(attempt()).rejects.toThrow(CONTINUES);
    rig.onSleep = () => (rig.now += 3_600_000);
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
