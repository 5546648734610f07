import * as fc from 'fast-check';
import {
  annotated,
  chartApp,
  LABELS,
  PEERS,
  refusalOf,
  service,
} from '../__testUtils__/chartApp';
import { observe, patroniApp } from '../__testUtils__/patroniApp';
import { KNOWN_IMAGES, projectObject } from '../common';
import { forecast } from '../forecast/forecast';
import { withSnapshots } from '../operations/__testUtils__';
import { whyNoConsent } from '../operations/plan/consent';
import { planRepair } from '../operations/plan/planRepair';
import { advise, overviewOf } from '../recommendations/advise';

const GALERA = {
  image: 'bitnami/mariadb-galera',
  claims: { data: '/bitnami/mariadb' },
};
const MONGO = {
  image: 'bitnami/mongodb',
  claims: { data: '/bitnami/mongodb' },
  env: { MONGODB_REPLICA_SET_NAME: 'rs0' },
};
const ORDERED = { spec: { podManagementPolicy: 'OrderedReady' } };
const RESTORE = { repair: 'restore-volumes', snapshot: 'first' };
const POD_NAME = 'statefulset.kubernetes.io/pod-name';
const stated = value => ({ metadata: annotated('replication', value) });
const scale = replicas => ({ repair: 'scale', replicas });
const lose = (app, ...ordinals) =>
  forecast(app, { type: 'lose-pods', ordinals });
const voters = (...names) =>
  names.map(name => ({
    name,
    replicas: 1,
    ready: [{ labels: {} }],
    quorumBy: 'image',
  }));
const riskOf = (plan, code) => plan.risks?.find(it => it.code === code);

/** `required`, `advisory` or `none`. */
function weightOf(plan, code) {
  const risk = riskOf(plan, code);
  expect(refusalOf(plan)).toBe('');
  return (risk?.isRequired && 'required') || (risk ? 'advisory' : 'none');
}

describe('recognizing an image', () => {
  const images = KNOWN_IMAGES.flatMap(it => it.images).flatMap(it => [
    it,
    `bitnami/${it}`,
  ]);
  const shapes = fc.record({
    replicas: fc.integer({ min: 1, max: 5 }),
    env: fc.constantFrom({}, PEERS, MONGO.env, {
      DB_REPLICATION_MODE: 'replica',
    }),
    claims: fc.constantFrom({ data: '/data' }, GALERA.claims, {
      data: '/var/lib/db',
    }),
    metadata: fc.constantFrom(
      {},
      ...['quorum', 'primary', 'shards', 'independent'].map(it =>
        annotated('replication', it),
      ),
    ),
  });
  const someOrdinals = fc.subarray([0, 1, 2, 3, 4], { minLength: 1 });
  const RUNS = { numRuns: 8 };

  it.each(images)('never hides a lost PVC of %s', async image => {
    await fc.assert(
      fc.property(
        shapes,
        someOrdinals,
        fc.boolean(),
        fc.boolean(),
        (shape, ordinals, isGone, isStaggered) => {
          const [known, unknown] = [image, 'example/db'].map(name => {
            const app = withSnapshots(chartApp({ ...shape, image: name }));
            for (const it of app.snapshots.items)
              it.takenAt = '2026-11-21T00:00:00Z';
            const lost = ordinals.map(it => app.claims[it % shape.replicas]);
            lost.forEach((claim, index) => {
              claim.creationTimestamp = `2026-11-22T0${isStaggered ? index : 0}:00:00Z`;
            });
            if (isGone) app.claims = app.claims.filter(it => it !== lost[0]);
            return advise(app).items.find(it => it.reason === 'VolumeLost')
              ?.sentence;
          });
          expect(unknown).toBeDefined();
          // A snapshot of etcd is not offered, so only the reported PVCs are compared.
          expect(known?.split(' A snapshot')[0]).toBe(
            unknown.split(' A snapshot')[0],
          );
        },
      ),
      RUNS,
    );
  });

  it.each(images)('never promises more service for %s', async image => {
    await fc.assert(
      fc.property(shapes, someOrdinals, (shape, ordinals) => {
        const questions = [
          {
            type: 'lose-pods',
            ordinals: ordinals.map(it => it % shape.replicas),
          },
          { type: 'drain-node', node: 'node-0' },
          { type: 'roll-out' },
        ];
        const [known, unknown] = [image, 'example/db'].map(name => {
          const app = chartApp({ ...shape, image: name });
          return questions.filter(question => {
            const { outcome, staysAvailable } = forecast(app, question);
            return staysAvailable || outcome === 'continues';
          });
        });
        expect(unknown).toEqual(expect.arrayContaining(known));
      }),
      RUNS,
    );
  });

  it.each([...images, 'example/db'])(
    'promises no service for %s, whatever its arguments are',
    async image => {
      const args = fc.array(
        fc.oneof(
          fc.constantFrom(
            '--cluster-enabled',
            'yes',
            '--replSet=rs0',
            '--replicaof',
            '--cluster.peer=db-0.db',
            '--configsvr',
            'server',
          ),
          fc.string(),
        ),
        { maxLength: 3 },
      );
      await fc.assert(
        fc.property(shapes, args, fc.nat(4), (shape, words, ordinal) => {
          const app = chartApp({
            ...shape,
            image,
            metadata: {},
            container: { args: words },
          });
          app.nodes[0].zone = 'a';
          const promises = [
            { type: 'lose-pods', ordinals: [ordinal % shape.replicas] },
            { type: 'zone-outage', zone: 'a' },
            { type: 'roll-out' },
          ]
            .map(question => forecast(app, question))
            .filter(
              it =>
                it.staysAvailable ||
                it.outcome === 'continues' ||
                /keeps? serving|writes continue|without interruption/i.test(
                  it.sentence,
                ),
            );
          expect(promises).toEqual([]);
        }),
        { numRuns: 3 },
      );
    },
  );
});

describe('a forecast', () => {
  it.each([
    [{ replicas: 3 }, [0], undefined],
    [{ replicas: 3, ...stated('quorum') }, [0], true],
    [{ replicas: 3, ...stated('primary') }, [0], true],
    [{ replicas: 3 }, [0, 1], undefined],
    [{ replicas: 4 }, [0, 1], undefined],
    [{ replicas: 2, image: 'prom/alertmanager' }, [0], undefined],
    [{ replicas: 3, ...stated('shards') }, [0, 1], undefined],
    [{ replicas: 3, ...stated('primary') }, [0, 1], undefined],
    [{ replicas: 3, ...stated('independent') }, [0, 1], true],
  ])('for %j without %j promises service: %s', (shape, ordinals, promise) => {
    const { outcome, staysAvailable } = lose(chartApp(shape), ...ordinals);
    expect([outcome, staysAvailable]).toEqual(['interrupted', promise]);
  });

  it('promises no service from siblings that only appear to vote', () => {
    const [two, three] = [voters('b'), voters('b', 'c')].map(siblings =>
      lose({ ...chartApp(MONGO), siblings }, 0),
    );
    expect([two.staysAvailable, three.staysAvailable]).toEqual([
      undefined,
      undefined,
    ]);
    expect(two.sentence).toContain('If the app needs a majority');
    expect(three.sentence).not.toContain('majority');
  });

  it('keeps its promise for a primary that Patroni reports', () => {
    expect(lose(patroniApp(), 1, 2).staysAvailable).toBe(true);
  });

  it('warns of the majority in the outage of the larger zone', () => {
    const app = chartApp({ replicas: 3 });
    app.nodes.forEach((node, index) => (node.zone = index < 2 ? 'a' : 'b'));
    const outage = zone => forecast(app, { type: 'zone-outage', zone });
    expect(outage('a').staysAvailable).toBeUndefined();
    expect(outage('a').summary ?? outage('a').sentence).toContain(
      'If the app needs a majority',
    );
    expect(outage('b').sentence).not.toContain('majority');
  });

  describe('with Services that select a pod by name', () => {
    function named(...targets) {
      const app = chartApp({
        replicas: 3,
        ...stated('quorum'),
        others: targets.map(([name, pod]) =>
          service(name, { selector: { ...LABELS, [POD_NAME]: pod } }),
        ),
      });
      for (const pod of app.pods)
        pod.labels = { ...pod.labels, [POD_NAME]: pod.name };
      return app;
    }
    const each = [0, 1, 2].map(it => [`only-${it}`, `db-${it}`]);
    const WRITER = ['db-write', 'db-0'];

    it.each([[[WRITER]], [[WRITER, ...each]]])(
      'names the one that loses its pod, among %j',
      targets => {
        const app = named(...targets);
        const lost = 'Service db-write loses its only pod, db-0.';
        expect(lose(app, 0)).not.toHaveProperty('staysAvailable');
        expect(lose(app, 0).sentence).toContain(lost);
        expect(
          planRepair(app, { repair: 'restart-pod', ordinal: 0 }).notes,
        ).toContain(lost);
        expect(lose(app, 1).staysAvailable).toBe(true);
      },
    );

    it('ignores them if every pod has one', () => {
      expect(lose(named(...each), 0).staysAvailable).toBe(true);
    });
  });
});

describe('scaling', () => {
  it.each([
    [{ replicas: 4, ...MONGO }, 3, 'required'],
    [{ replicas: 3, ...MONGO }, 2, 'required'],
    [{ replicas: 5, ...stated('quorum') }, 4, 'required'],
    [{ replicas: 3 }, 2, 'advisory'],
    [{ replicas: 3, image: 'postgresql-repmgr' }, 2, 'advisory'],
    [{ replicas: 3, ...stated('independent') }, 2, 'none'],
    [{ replicas: 2, image: 'postgres' }, 1, 'none'],
    [{ replicas: 3, ...MONGO }, 4, 'none'],
  ])('%j to %d leaves a voter behind: %s', (shape, replicas, weight) => {
    const plan = planRepair(chartApp(shape), scale(replicas));
    expect(weightOf(plan, 'VoterNotRemoved')).toBe(weight);
  });

  it.each([0, 1])(
    'a quorum to %d has only the risk to its majority',
    replicas => {
      const { risks } = planRepair(
        chartApp({ replicas: 3, ...MONGO }),
        scale(replicas),
      );
      expect(risks.map(it => it.code)).toEqual(['MajorityRemoved']);
    },
  );

  it('one StatefulSet of a quorum to 0 leaves a voter behind', () => {
    const app = { ...chartApp(MONGO), siblings: voters('b', 'c') };
    expect(weightOf(planRepair(app, scale(0)), 'VoterNotRemoved')).toBe(
      'required',
    );
  });

  it('down requires VoterNotRemoved only if the replicas appear to vote', () => {
    const consent = (shape, acceptsRisks) =>
      whyNoConsent(
        'db',
        planRepair(chartApp({ replicas: 3, ...shape }), scale(2)),
        { name: 'db', acceptsRisks },
      );
    expect(consent({}, ['ShardRemoved'])).toBeUndefined();
    expect(consent({}, undefined)).toContain('ShardRemoved');
    expect(consent(MONGO, undefined)).toContain('VoterNotRemoved');
    expect(consent(MONGO, ['VoterNotRemoved'])).toBeUndefined();
  });

  it.each([{}, { env: PEERS }, GALERA])(
    'up from one replica of %j warns its headless Service',
    shape => {
      const others = [service('db', { selector: LABELS, clusterIP: 'None' })];
      const plan = planRepair(chartApp({ ...shape, others }), scale(2));
      expect(weightOf(plan, 'EmptyReplica')).toBe('required');
    },
  );

  it('down Patroni on emptyDirs is allowed while its primary stays', () => {
    const plan = (request, primary = 0) => {
      const app = patroniApp({
        claims: {},
        emptyDirs: { data: '/data' },
        primary,
      });
      observe(app, 40);
      return planRepair(app, request);
    };
    expect(weightOf(plan(scale(2)), 'EmptyDirCleared')).toBe('none');
    expect(weightOf(plan({ repair: 'restart' }), 'EmptyDirCleared')).toBe(
      'none',
    );
    expect(refusalOf(plan(scale(0)))).toContain('is lost');
  });
});

it.each([{ repair: 'restart' }, scale(0)])(
  '%j of a guessed data volume is a required risk, and its drain stops',
  request => {
    const app = chartApp({ claims: {}, emptyDirs: { app: '/opt/app/data' } });
    const plan = planRepair(app, request);
    expect(weightOf(plan, 'EmptyDirCleared')).toBe('required');
    expect(riskOf(plan, 'EmptyDirCleared').sentence).toMatch(
      /probably include.*data-volumes=none/,
    );
    expect(forecast(app, { type: 'drain-node', node: 'node-0' }).outcome).toBe(
      'data-lost',
    );
  },
);

it.each([
  ['admission webhook "rules.example.com" denied the request: no', undefined],
  ['violates PodSecurity "restricted:latest"', 'QuorumKept'],
])(
  'a restart after the recovery check saw %j is refused by %s',
  (podRejection, guard) => {
    const app = {
      ...chartApp({ replicas: 2, image: 'nginx' }),
      recovery: { scenarios: [], podRejection },
    };
    expect(
      planRepair(app, { repair: 'restart-pod', ordinal: 0 }).refusedBy,
    ).toBe(guard);
    expect(lose(app, 0).outcome).toBe('at-risk');
  },
);

it('counts only the copies that the members report', () => {
  const shapes = [GALERA, stated('quorum')].map(it =>
    chartApp({ replicas: 3, ...it }),
  );
  expect([...shapes, patroniApp()].map(it => overviewOf(it).copies)).toEqual([
    undefined,
    undefined,
    3,
  ]);
});

describe('restoring all replicas', () => {
  const saved = (shape, create = chartApp) =>
    withSnapshots(create({ replicas: 3, ...shape }));

  it.each([
    [GALERA, 'required'],
    [{ env: PEERS }, 'required'],
    [stated('primary'), 'required'],
    [{}, 'advisory'],
    [stated('independent'), 'none'],
    [{ ...GALERA, replicas: 1 }, 'none'],
  ])('of %j may leave different data: %s', (shape, weight) => {
    expect(
      weightOf(planRepair(saved(shape), RESTORE), 'ReplicasMayDiffer'),
    ).toBe(weight);
  });

  it.each([
    [3, 3, 'required'],
    [0, 1, 'required'],
    [0, 0, 'none'],
  ])(
    'from a set taken at %d replicas and %d pods may leave different data: %s',
    (replicas, pods, weight) => {
      const source = saved(GALERA);
      source.statefulSet.replicas = replicas;
      source.pods.length = pods;
      const { steps } = planRepair(source, {
        repair: 'snapshot-volumes',
        name: 'taken',
      });
      const app = saved(GALERA);
      app.snapshots.items = steps[0].action.manifests.map(
        ({ metadata, spec }) =>
          projectObject('volumesnapshots', {
            metadata: {
              ...metadata,
              uid: metadata.name,
              creationTimestamp: app.now,
            },
            spec,
            status: { readyToUse: true },
          }),
      );
      const plan = planRepair(app, { ...RESTORE, snapshot: 'taken' });
      expect(weightOf(plan, 'ReplicasMayDiffer')).toBe(weight);
    },
  );

  it.each([
    [
      { ...GALERA, ...ORDERED },
      /its own recovery.*scale to 0 before this restore/,
    ],
    [{}, /its own recovery to start\.$/],
    [{ image: 'prom/alertmanager' }, /its own recovery/],
    [stated('independent'), /To undo the restore/],
    [{ ...GALERA, replicas: 1 }, /To undo the restore/],
  ])('of %j describes the way back as %s', (shape, text) => {
    const { notes } = planRepair(saved(shape), RESTORE);
    expect(notes.find(it => it.includes('is kept on PVC'))).toMatch(text);
  });

  it.each(['db-a', undefined])(
    'sees no change in a rolling restart since the revision %s',
    revision => {
      const changed = template => {
        const app = saved({});
        const revise = (name, number, creationTimestamp, content) =>
          projectObject('controllerrevisions', {
            metadata: {
              name,
              namespace: 'course',
              uid: name,
              creationTimestamp,
            },
            revision: number,
            data: {
              spec: {
                template: {
                  spec: { containers: [{ name: 'db' }] },
                  ...content,
                },
              },
            },
          });
        app.controllerRevisions = [
          revise('db-a', 1, '2026-11-20T00:00:00Z', {}),
          revise('db-b', 2, app.now, template),
        ];
        Object.assign(app.statefulSet.status, {
          currentRevision: 'db-b',
          updateRevision: 'db-b',
        });
        for (const pod of app.pods) pod.revision = 'db-b';
        for (const it of app.snapshots.items)
          Object.assign(it, { revision, takenAt: '2026-11-21T00:00:00Z' });
        return weightOf(planRepair(app, RESTORE), 'RestoredFilesChanged');
      };
      const annotations = { 'kubectl.kubernetes.io/restartedAt': 'now' };
      expect(changed({ metadata: { annotations } })).toBe('none');
      expect(changed({ metadata: { annotations: { checksum: 'new' } } })).toBe(
        'required',
      );
    },
  );
});
