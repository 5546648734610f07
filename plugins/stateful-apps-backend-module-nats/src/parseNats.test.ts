import { forecast } from '@stateful-apps/engine/forecast';
import { advise } from '@stateful-apps/engine/recommendations';
import { nextHistory } from '@stateful-apps/engine/status';
import { assessApp } from '@stateful-apps/engine/testUtils';
import {
  appOf,
  edited,
  probeOf,
  Recording,
  refusals,
  Responses,
  restart,
  statusOf,
} from './__fixtures__/apps';
import current from './__fixtures__/nats-2.15.3.json';
import old from './__fixtures__/nats-2.9.10.json';
import { PATHS } from './parseNats';

describe('the status', () => {
  it.each<[keyof typeof current, string, RegExp]>([
    ['healthy', 'healthy', /^Healthy. Can tolerate 1 more server failure/],
    ['restarted', 'healthy', /^Healthy/],
    ['emptied', 'healthy', /^Healthy/],
    [
      'fewCopies',
      'healthy',
      /One server failure can stop writes to stream logs/,
    ],
    ['oneKilled', 'healing', /One more server failure stops writes/],
    ['returning', 'healing', /health check fails/],
    ['streamAtLimit', 'healing', /rejected by stream jobs/],
    ['accountFull', 'healing', /stream shop\/orders: the account has reached/],
    ['accountRemoved', 'healing', /cannot load account shop/],
    ['full', 'needs-person', /max_file_store.* no writes to stream orders/],
    ['twoKilled', 'healing', /^Writes are failing/],
    ['twoFrozen', 'healing', /^Writes are failing/],
    ['aloneAfterStop', 'healing', /^Writes are failing/],
    ['newAlone', 'healing', /^Writes are failing/],
  ])('of %s is %s', (key, state, sentence) => {
    expect(statusOf(appOf(current[key]))).toMatchObject({
      state,
      checked: 'members',
      sentence: expect.stringMatching(sentence),
    });
  });

  it('comes with roles and lag', () => {
    const { identities } = assessApp(appOf(current.healthy), 0);
    expect(
      identities.map(({ health }) => `${health?.role} ${health?.lag}`).sort(),
    ).toEqual(['follower 0', 'follower 0', 'leader 0']);
  });

  it.each<[string, Recording]>([
    ['2.9', old.healthy],
    ['2.9 without JetStream', old.withoutJetStream],
    ['one server', current.standalone],
    ['no JetStream', current.withoutJetStream],
  ])('stays at Pods ready with %s', (_, { servers }) => {
    const inputs = appOf({
      servers: { 1: servers[0], 2: servers[0], ...servers },
    });
    expect(statusOf(inputs).sentence).toMatch(
      /^Pods ready.*clustered JetStream/,
    );
    expect(refusals(inputs)).toEqual([]);
    expect(restart(inputs).steps[0].action?.type).toBe('change-set');
  });

  it.each([
    [appOf(edited(current.healthy, it => delete it[PATHS.streams])), /1 MiB/],
    [
      appOf(edited(current.healthy, it => (it[PATHS.streams].body.total = 2))),
      /more accounts/,
    ],
  ])('is Pods ready if the streams are unknown, case %#', (inputs, why) => {
    const { verdict, quorum } = assessApp(inputs, 0);
    expect(verdict).toMatchObject({ state: 'healthy', checked: 'pods' });
    expect(verdict.sentence).toMatch(/^Pods ready. 3 of 3 voters are alive/);
    expect(verdict.sentence).toMatch(why);
    expect(quorum?.canLose).toBeUndefined();
    expect(refusals(inputs)).toEqual([]);
  });

  it('is Unknown while a reported fault can no longer be checked', () => {
    const { incarnations } = nextHistory({}, appOf(current.streamAtLimit));
    const silent = edited(
      current.streamAtLimit,
      it => delete it[PATHS.streams],
    );
    const later = nextHistory(incarnations, appOf(silent));
    expect(statusOf({ ...appOf(silent), ...later })).toMatchObject({
      state: 'unknown',
      sentence: expect.stringMatching(
        /whether this fault has ended.*stream jobs/,
      ),
    });
    const fixed = nextHistory(later.incarnations, appOf(current.healthy));
    expect(statusOf({ ...appOf(silent), ...fixed }).state).toBe('healthy');
  });

  it('only warns of a stream that has room for small messages', () => {
    const inputs = appOf(
      edited(current.healthy, it => {
        const [stream] =
          it[PATHS.streams].body.account_details[0].stream_detail;
        Object.assign(stream.config, { discard: 'new', max_bytes: 1_000_000 });
        stream.state = { messages: 1, bytes: 600_000 };
      }),
    );
    expect(statusOf(inputs)).toMatchObject({
      state: 'healthy',
      sentence: expect.stringContaining(
        'average size would exceed the limit of stream orders',
      ),
    });
  });
});

describe('a report', () => {
  const problemsOf = (responses: Responses) =>
    probeOf(responses).report?.problems.map(it => it.message);

  it('names a stream without a leader, although the metadata has one', () => {
    const servers = Object.values(current.streamWithoutMajority.servers);
    expect(servers.map(it => probeOf(it).report?.serving)).toEqual([
      true,
      true,
      true,
    ]);
    expect(servers.flatMap(problemsOf)).toEqual([
      expect.stringContaining('no leader with a majority for stream orders'),
    ]);
  });

  it('lists three copies among five servers as few', () => {
    const servers = Object.values(current.streamWithoutMajority.servers);
    expect(servers.flatMap(it => probeOf(it).report?.fewCopies)).toEqual([
      { name: 'stream orders', copies: 3, inMemory: false },
    ]);
  });

  it('does not believe a lone server that it leads a stream', () => {
    expect(
      problemsOf({
        ...current.healthy.servers[0],
        [PATHS.streams]: current.aloneAfterStop.servers[0][PATHS.streams],
      }),
    ).toEqual([expect.stringContaining('stream orders')]);
  });

  it('names at most three streams, shortened and without control characters', () => {
    const { servers } = edited(current.full, it => {
      const [account] = it[PATHS.streams].body.account_details;
      account.name = 'a'.repeat(300);
      account.stream_detail = Array.from({ length: 200 }, (_, index) => ({
        ...account.stream_detail[0],
        name: `\u001b[31m${'x'.repeat(250)}${index}`,
      }));
    });
    const text = problemsOf(servers[0])!.join(' ');
    expect(text.match(/stream a{16}…/g)).toHaveLength(3);
    expect(text).toContain('and 197 more.');
    expect(text).not.toMatch(/\p{Cc}/u);
  });

  it('accepts an account that has room', () => {
    const { servers } = edited(current.accountFull, it => {
      for (const account of it[PATHS.streams].body.account_details)
        account.reserved_storage *= 4;
    });
    expect(problemsOf(servers[0])).toEqual([]);
  });

  it('does not take a failed JetStream for an absent one', () => {
    const responses = {
      ...current.standalone.servers[0],
      [PATHS.health]: current.newAlone.servers[0][PATHS.health],
    };
    expect(probeOf(responses).report).toEqual({
      role: 'unknown',
      problems: [],
      dataDirectory: '',
    });
  });

  it.each(['west-1-0', 'east-2-0'])(
    'leaves a supercluster of east-1 with %s unchecked',
    name => {
      const { servers } = edited(current.healthy, it => {
        const { peers } = it[PATHS.raft].body.$SYS._meta_;
        for (const id of Object.keys(peers))
          peers[id].name = peers[id].name.replace('nats', 'east-1');
        peers.other = { name };
      });
      expect(problemsOf(servers[0])).toEqual([
        expect.stringContaining('spans several clusters'),
      ]);
    },
  );
});

describe('a restart', () => {
  it('replaces the metadata leader last', () => {
    const inputs = appOf(current.healthy);
    const { steps, risks } = restart(inputs);
    expect(refusals(inputs)).toEqual([]);
    expect(risks).toBeUndefined();
    expect(steps.at(-2)?.action).toMatchObject({
      pods: [{ pod: assessApp(inputs, 0).quorum?.leader }],
    });
  });

  it.each(['full', 'streamAtLimit', 'accountFull', 'accountRemoved'] as const)(
    'of %s has a risk, and no refusal',
    key => {
      const inputs = appOf(current[key]);
      expect(refusals(inputs)).toEqual([]);
      expect(restart(inputs).risks).toEqual([
        {
          code: 'DataUnavailable',
          sentence: expect.stringContaining('stream'),
        },
      ]);
    },
  );
});

describe('streams with few copies', () => {
  const inputs = appOf(current.fewCopies);

  it('get a recommendation, and lower the tolerance', () => {
    expect(
      advise(inputs).items.find(it => it.reason === 'FewCopies')?.sentence,
    ).toBe(
      'The data of stream logs, stream cache has fewer than three copies or is only in memory.',
    );
    expect(assessApp(inputs, 0).quorum?.canLose).toBe(0);
  });

  it('are named by a plan, which they do not stop', () => {
    expect(refusals(inputs)).toEqual([]);
    expect(restart(inputs).risks).toBeUndefined();
    expect(restart(inputs).notes?.join()).toMatch(/stream logs.*stream cache/);
  });

  it('are named by the forecasts that stop their server', () => {
    const named = [0, 1, 2]
      .map(ordinal =>
        forecast(inputs, { type: 'delete-pods', ordinals: [ordinal] }),
      )
      .filter(it => it.sentence.includes('Too few copies of stream logs'));
    expect(named.map(it => it.outcome)).toEqual(['interrupted']);
    expect(named[0].sentence).not.toContain('Writes continue');
  });

  it('do not only pause if their server is scaled away', () => {
    const { sentence } = forecast(inputs, { type: 'scale', replicas: 0 });
    expect(sentence).toContain('No remaining server has a copy of stream logs');
    expect(sentence).not.toContain('stop meanwhile');
  });
});
