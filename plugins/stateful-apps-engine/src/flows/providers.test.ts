import * as fc from 'fast-check';
import {
  annotated,
  chartApp,
  makeUnready,
  PEERS,
  refusalOf,
} from '../__testUtils__/chartApp';
import {
  AppInputs,
  DetectedProvider,
  ForecastQuestion,
  MemberProblem,
  MemberReport,
  ProviderProbe,
  REPAIR_RISKS,
  RepairRequest,
} from '../common';
import { forecast } from '../forecast/forecast';
import { planRepair } from '../operations/plan/planRepair';
import { pendingMembers } from '../operations/run/members';
import { advise, overviewOf } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { createContext } from '../status/createContext';
import { nextHistory } from '../status/history/history';
import { nextMemberRecord } from '../status/records/nextMemberRecord';

type Answer = Partial<MemberReport> | 'silent';

/** The same app with a provider. A member is healthy unless its answer differs, and the first is the leader. */
function withProvider(
  app: AppInputs,
  target: Partial<DetectedProvider> & { path?: string } = {},
  answers: readonly Answer[] = [],
): AppInputs {
  const { path, ...provider } = target;
  const members = app.pods.map(({ name }) => ({ id: name }));
  const probes = app.pods.map(({ uid, name }, index): ProviderProbe => {
    const about = { kind: 'provider', podUid: uid, at: app.now } as const;
    const answer = answers[index];
    if (answer === 'silent')
      return {
        ...about,
        errors: [{ kind: 'refused', endpoint: 'GET /', message: 'Refused.' }],
      };
    const report: MemberReport = {
      ...{ id: name, role: index === 0 ? 'leader' : 'follower', members },
      ...{ hasLeader: true, serving: true, membersComplete: true },
      problems: [],
      ...answer,
    };
    return { ...about, report, errors: [] };
  });
  return {
    ...app,
    reports: new Map(probes.map(it => [it.podUid, it])),
    statefulSet: {
      ...app.statefulSet,
      app: {
        ...app.statefulSet.app,
        endpoint: { container: 'db', scheme: 'http', port: 1 },
        ...(path && { data: { container: 'db', path } }),
        provider: {
          id: 'db',
          lagLimit: 1,
          hasReadinessProbe: true,
          ...provider,
        },
      },
    },
  };
}

function observed(app: AppInputs): AppInputs {
  const { uid, name } = app.statefulSet;
  for (const pod of app.pods) pod.owner = { kind: 'StatefulSet', name, uid };
  const { incarnations, changes } = nextHistory(app.incarnations ?? {}, app);
  return { ...app, incarnations, history: [...app.history, ...changes] };
}

/** Gives the first replica a new pod on new PVCs. */
function emptied(app: AppInputs): AppInputs {
  const next = structuredClone(observed(app));
  for (const it of [...next.pods, ...next.claims])
    if (it.name.endsWith('db-0'))
      Object.assign(it, { uid: `${it.uid}-new`, creationTimestamp: app.now });
  for (const claim of next.claims.filter(it => it.uid.endsWith('-new')))
    claim.volumeName = `pvc-${claim.uid}`;
  return observed(next);
}

const QUESTIONS: ForecastQuestion[] = [
  { type: 'lose-node', node: 'node-0' },
  { type: 'drain-node', node: 'node-1' },
  { type: 'lose-pods', ordinals: [0] },
  { type: 'delete-pods', ordinals: [1, 2] },
  { type: 'scale', replicas: 2 },
  { type: 'roll-out' },
];
const REQUESTS: RepairRequest[] = [
  { repair: 'restart' },
  { repair: 'restart-pod', ordinal: 0 },
  { repair: 'scale', replicas: 2 },
  { repair: 'scale', replicas: 0 },
  { repair: 'recreate-claim', ordinal: 0 },
];

/** Each warning of lost data, with the operations that are refused instead. */
function lossWarnings(app: AppInputs): {
  warnings: string[];
  refused: string[];
} {
  const {
    adviceReasons = [],
    hasSingleCopy,
    hasUnknownCopies,
  } = overviewOf(app);
  const warnings: Array<string | false | undefined> = [
    ...adviceReasons.filter(it => /Lost|Persistence|Copy|Retention/.test(it)),
    (hasSingleCopy || hasUnknownCopies) && 'no known copy',
  ];
  const refused: string[] = [];
  for (const question of QUESTIONS) {
    const { outcome, sentence, steps } = forecast(app, question);
    const name = JSON.stringify(question);
    warnings.push(
      outcome === 'data-lost' && `${name} loses data`,
      steps.some(it => it.lost.length > 0) && `${name} names a loss`,
      (outcome === 'data-lost' ||
        /are lost, and may|in its memory is lost/.test(sentence)) &&
        `${name} may lose data`,
    );
  }
  for (const request of REQUESTS) {
    const plan = planRepair(app, request);
    const name = JSON.stringify(request);
    if (refusalOf(plan)) refused.push(name);
    warnings.push(
      refusalOf(plan) && `${name} warns`,
      plan.loss && `${name} has a loss`,
      ...(plan.risks ?? []).flatMap(({ code }) =>
        REPAIR_RISKS[code].isLoss || code === 'ShardRemoved'
          ? [`${name} warns`, `${name} ${code}`]
          : [],
      ),
    );
  }
  return { warnings: warnings.flatMap(it => it || []), refused };
}

function removedWarnings(app: AppInputs, queried: AppInputs): string[] {
  const { warnings, refused } = lossWarnings(queried);
  return lossWarnings(app).warnings.filter(
    it => !warnings.includes(it) && !refused.some(name => it.startsWith(name)),
  );
}

const NOT_APPLICABLE: Answer = {
  role: 'unknown',
  problems: [
    { severity: 'warning', effect: 'unchecked', message: 'No cluster.' },
  ],
};
const ALL_SILENT: Answer[] = ['silent', 'silent', 'silent'];

describe('a provider', () => {
  const anyApp = fc
    .record({
      replicas: fc.constantFrom(1, 2, 3, 5),
      image: fc.constantFrom(
        'example/db',
        'nats',
        'zookeeper',
        'rabbitmq',
        'redis',
      ),
      claims: fc.constantFrom({ data: '/data' }, {}),
      emptyDirs: fc.constantFrom({}, { store: '/store' }, { tmp: '/tmp' }),
      env: fc.constantFrom({}, PEERS),
      metadata: fc.constantFrom(
        {},
        ...['quorum', 'shards', 'independent'].map(it =>
          annotated('replication', it),
        ),
      ),
      spec: fc.constantFrom(
        {},
        { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } },
      ),
      isEmptied: fc.boolean(),
    })
    .map(({ isEmptied, ...shape }) => {
      const app = chartApp(shape as Parameters<typeof chartApp>[0]);
      return isEmptied ? emptied(app) : app;
    });
  const anyTarget = fc.record({
    isOptional: fc.boolean(),
    path: fc.constantFrom(undefined, '/data', '/store', '/elsewhere'),
  });
  const anyAnswers = fc.array(
    fc.constantFrom<Answer>(
      {},
      { fewCopies: [] },
      { fewCopies: [{ name: 'queue a', copies: 1 }] },
      { role: 'electing', hasLeader: false },
      NOT_APPLICABLE,
      'silent',
    ),
    { maxLength: 5 },
  );

  it('removes no warning of lost data', async () => {
    await fc.assert(
      fc.property(anyApp, anyTarget, anyAnswers, (app, target, answers) => {
        expect(
          removedWarnings(app, withProvider(app, target, answers)),
        ).toEqual([]);
      }),
      { numRuns: 60 },
    );
  });

  it('removes some if it declares hasAllData', () => {
    const app = emptied(chartApp({ replicas: 3 }));
    const queried = withProvider(app, { hasAllData: true, path: '/data' });
    expect(removedWarnings(app, queried)).toEqual(
      expect.arrayContaining([
        'VolumeLost',
        expect.stringContaining('ShardRemoved'),
      ]),
    );
  });

  it('promises writes only if the stopped member lists its data', () => {
    const stop = (answer: Answer) =>
      forecast(withProvider(chartApp({ replicas: 3 }), {}, [{}, answer]), {
        type: 'delete-pods',
        ordinals: [1],
      });
    expect(stop({ fewCopies: [] }).outcome).toBe('continues');
    expect(stop({})).toMatchObject({
      outcome: 'interrupted',
      sentence: expect.stringContaining('only on a stopped pod is unavailable'),
    });
  });
});

describe('an optional provider', () => {
  const target = { isOptional: true, accessHint: 'Open the port.' };
  const unqueried = chartApp({ replicas: 3 });
  const reported = observed(withProvider(chartApp({ replicas: 3 }), target));

  it('changes no plan or forecast until a member reports', () => {
    const app = withProvider(unqueried, target, ALL_SILENT);
    expect(assessApp(app, 0).verdict.sentence).toMatch(
      /^Pods ready.*Open the port\.$/,
    );
    for (const request of REQUESTS)
      expect(planRepair(app, request)).toEqual(planRepair(unqueried, request));
    for (const question of QUESTIONS)
      expect(forecast(app, question)).toEqual(forecast(unqueried, question));
  });

  it('makes later silence unknown, also in new pods', () => {
    const stored = {
      ...reported,
      ...JSON.parse(JSON.stringify({ incarnations: reported.incarnations })),
    };
    stored.pods = stored.pods.map(it => ({ ...it, uid: `${it.uid}-new` }));
    const silent = observed(withProvider(stored, target, ALL_SILENT));
    expect(assessApp(silent, 0).verdict.state).toBe('unknown');
  });

  it('is unused again once every member says that it does not apply', () => {
    const statusAfter = (last: Answer) =>
      assessApp(
        withProvider(reported, target, [NOT_APPLICABLE, NOT_APPLICABLE, last]),
        0,
      ).verdict;
    expect(statusAfter('silent').state).toBe('unknown');
    expect(statusAfter(NOT_APPLICABLE).sentence).toMatch(
      /^Pods ready.*No cluster/,
    );
  });

  it('records no members until one has reported', () => {
    const app = withProvider(unqueried, target, ALL_SILENT);
    expect(nextMemberRecord(undefined, app)).toBeUndefined();
    expect(nextMemberRecord(undefined, reported)).toBeDefined();
  });

  it('keeps the restart of two members', () => {
    const plan = planRepair(withProvider(chartApp({ replicas: 2 }), target), {
      repair: 'restart',
    });
    expect(refusalOf(plan)).toBeFalsy();
    expect(plan.notes?.join()).toContain('writes may pause');
  });
});

describe('a part of the data', () => {
  const withAnswer = (answer: Answer) =>
    withProvider(chartApp({ replicas: 3 }), {}, [{}, answer]);
  const problem = (effect: MemberProblem['effect']): Answer => ({
    problems: [{ severity: 'warning', effect, message: 'Queue a is stuck.' }],
  });

  it.each<[MemberProblem['effect'], boolean, boolean]>([
    ['catching-up', false, true],
    ['catching-up', true, true],
    ['writes-fail', false, true],
    ['writes-fail', true, false],
    ['unchecked', false, false],
  ])(
    'with %s, and the risk in the plan: %s, holds a restart: %s',
    (effect, isAnnounced, waits) => {
      const context = createContext(withAnswer(problem(effect)));
      expect(Boolean(pendingMembers(context, context.slots, isAnnounced))).toBe(
        waits,
      );
    },
  );

  it('holds a restart while a new pod looks for its leader, although another part has a fault', () => {
    const app = withAnswer(problem('writes-fail'));
    app.pods[1].containers[0].startedAt = app.now;
    const context = createContext(app);
    expect(pendingMembers(context, context.slots, true)).toContain('db-1');
  });

  it('is named if it takes no writes, whatever else has failed', () => {
    const app = withAnswer(problem('writes-fail'));
    makeUnready(app, 0);
    expect(assessApp(app, 0).verdict.sentence).toMatch(
      /^db-0: .*db-1: Queue a is stuck/,
    );
  });

  it('is lost if its only copy is in memory', () => {
    const app = withAnswer({
      fewCopies: [{ name: 'queue a', copies: 1, inMemory: true }],
    });
    const sentence = 'The data of queue a is only in memory, and is lost.';
    expect(planRepair(app, { repair: 'restart' }).risks).toEqual([
      { code: 'MemoryDataLost', sentence, isRequired: true },
    ]);
    expect(
      planRepair(app, { repair: 'restart-pod', ordinal: 2 }).risks,
    ).toBeUndefined();
    expect(forecast(app, { type: 'delete-pods', ordinals: [1] })).toMatchObject(
      {
        outcome: 'at-risk',
        sentence: expect.stringContaining(sentence),
      },
    );
    expect(advise(app).items.map(it => it.reason)).toContain('FewCopies');
  });

  it('with one copy is named by each node forecast that stops it', () => {
    const app = withAnswer({ fewCopies: [{ name: 'queue a', copies: 1 }] });
    const drain = forecast(app, { type: 'drain-node', node: 'node-1' });
    expect(drain.outcome).toBe('reduced');
    expect(drain.sentence).toContain('queue a');
    expect(forecast(app, { type: 'replace-nodes' }).sentence).toContain(
      'queue a',
    );
  });
});
