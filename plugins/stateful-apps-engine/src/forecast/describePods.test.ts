import { annotated, chartApp } from '../__testUtils__/chartApp';
import { planRepair } from '../operations/plan/planRepair';
import { forecast } from './forecast';

const DELETE = { type: 'delete-pods', ordinals: [0] };
const DRAIN = { type: 'drain-node', node: 'node-0' };
const stated = value => ({ metadata: annotated('replication', value) });

function ask(shape, question = DELETE) {
  const app = chartApp({ replicas: 3, ...shape });
  app.nodes.forEach((node, index) => (node.zone = `zone-${index}`));
  for (const volume of app.persistentVolumes) delete volume.pinnedToNodes;
  return forecast(app, question);
}

describe('data in parts', () => {
  const KAFKA = { image: 'bitnami/kafka', claims: { data: '/bitnami/kafka' } };
  const CAVEAT = 'Data that is only on a stopped pod is unavailable.';

  it.each([
    DELETE,
    DRAIN,
    { type: 'roll-out' },
    { type: 'zone-outage', zone: 'zone-0' },
  ])('gets no promise of service in a $type', question => {
    for (const shape of [KAFKA, stated('shards')]) {
      const {
        outcome,
        staysAvailable,
        sentence,
        summary = sentence,
      } = ask(shape, question);
      expect([outcome, staysAvailable]).toEqual(['interrupted', undefined]);
      expect(summary).toContain(CAVEAT);
    }
    expect(
      ask({ ...KAFKA, ...stated('quorum') }, question).staysAvailable,
    ).toBe(true);
  });

  it('has no caveat if all pods stop, or none', () => {
    expect(ask({ ...KAFKA, replicas: 1 }).sentence).not.toContain(CAVEAT);
    expect(ask(KAFKA, { type: 'scale', replicas: 4 }).sentence).not.toContain(
      CAVEAT,
    );
  });
});

describe('an app that is not queried', () => {
  const ANNOTATION = 'stateful-apps.io/replication';
  const QUESTIONS = [
    DELETE,
    DRAIN,
    { type: 'roll-out' },
    { type: 'zone-outage', zone: 'zone-0' },
    { type: 'replace-nodes', nodeSelector: 'kubernetes.io/hostname=node-0' },
  ];
  const REDIS_CLUSTER = {
    replicas: 6,
    image: 'bitnami/redis-cluster',
    claims: { data: '/bitnami/redis/data' },
  };

  it.each([...QUESTIONS, { type: 'lose-pods', ordinals: [0, 3] }])(
    'gets neither a promise nor an outage in a $type, until it is annotated',
    question => {
      const answer = ask(REDIS_CLUSTER, question);
      expect(answer).toMatchObject({
        outcome: 'interrupted',
        mayStayAvailable: true,
      });
      expect(answer.staysAvailable).toBeUndefined();
      expect(answer.summary ?? answer.sentence).toContain(ANNOTATION);

      for (const value of ['independent', 'quorum']) {
        const settled = ask({ ...REDIS_CLUSTER, ...stated(value) }, question);
        expect(settled.staysAvailable).toBe(true);
        expect(settled.mayStayAvailable).toBeUndefined();
        expect(settled.sentence).not.toContain(ANNOTATION);
      }
    },
  );

  it('has an outage if no pod is left', () => {
    const { outcome, mayStayAvailable, sentence } = ask({ replicas: 1 });
    expect([outcome, mayStayAvailable]).toEqual(['interrupted', undefined]);
    expect(sentence).not.toContain(ANNOTATION);
  });

  it('is warned of a lost majority, unless its image suggests none', () => {
    const prometheus = {
      image: 'prom/prometheus',
      claims: { data: '/prometheus' },
    };
    expect(ask({ replicas: 2 }).sentence).toContain('needs a majority');
    expect(ask({ replicas: 2, ...prometheus }).sentence).not.toContain(
      'majority',
    );
  });

  it('may lose a stated primary that no label shows', () => {
    expect(ask(stated('primary')).sentence).toContain(
      'writes pause if its pod stops',
    );
    expect(
      ask(stated('primary'), { type: 'roll-out' }).staysAvailable,
    ).toBeUndefined();
  });
});

it.each([
  [{}, true],
  [{ replicas: 1 }, false],
  [stated('independent'), false],
])('with %j, says that a peer may have the lost data: %s', (shape, mayCopy) => {
  const { outcome, sentence } = ask(
    {
      image: 'prom/alertmanager',
      claims: {},
      emptyDirs: { db: '/alertmanager' },
      ...shape,
    },
    DRAIN,
  );
  expect(outcome).toBe('data-lost');
  expect(sentence.includes('unless the app copies it')).toBe(mayCopy);
});

it.each([
  ['example/kafka', true],
  ['example/db', false],
])(
  'for %s with only a doubtful emptyDir, names the container too: %s',
  (image, isNamed) => {
    const shape = { image, claims: {}, emptyDirs: { out: '/generated' } };
    const { risks, notes = [] } = planRepair(chartApp(shape), {
      repair: 'restart',
    });
    const [{ sentence }] = risks;
    expect([
      sentence.includes('emptyDir out and the container'),
      sentence.includes('=none, but only if the app keeps no data at all'),
      ask(shape, DRAIN).sentence.includes('the container'),
    ]).toEqual([isNamed, isNamed, isNamed]);
    expect(notes.join()).not.toContain('No volume holds data');
  },
);

it.each([
  [{ emptyDirs: { tmp: '/tmp' } }, /No volume holds data/, /no data at all/],
  [
    { claims: { data: '/data' }, emptyDirs: { wal: '/wal' } },
    /=data\./,
    /no data at all/,
  ],
  [
    { image: 'postgres', emptyDirs: { work: '/work' } },
    /in emptyDir work are deleted/,
    /no data at all/,
  ],
  [
    {
      image: 'example/kafka',
      emptyDirs: { out: '/generated' },
      metadata: annotated('data-volumes', 'none'),
    },
    /scratch space/,
    /container/,
  ],
])('words the files of %j', (shape, said, unsaid) => {
  const { risks, notes } = planRepair(chartApp({ claims: {}, ...shape }), {
    repair: 'restart',
  });
  expect(JSON.stringify([risks, notes])).toMatch(said);
  expect(JSON.stringify([risks, notes])).not.toMatch(unsaid);
});

it.each([
  { emptyDirs: { data: '/data' } },
  { image: 'nginx', emptyDirs: { html: '/usr/share/nginx/html' } },
])('names the lost data and the outage of a drained, pinned %j', shape => {
  const pod = { nodeSelector: { 'kubernetes.io/hostname': 'node-0' } };
  const { sentence } = ask({ ...shape, replicas: 1, claims: {}, pod }, DRAIN);
  expect(sentence).toMatch(/lost|loses/);
  expect(sentence).toContain('The app is down until node-0 is uncordoned.');
});
