import {
  AppInputs,
  projectObject,
  RESOURCE_NAMES,
} from '@stateful-apps/backstage-plugin-common/internal';
import { createContext, fittingNodes } from '@stateful-apps/engine/testUtils';
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { NO_RULES, setRules } from '../cluster/admissionRules';
import { manifest } from '../cluster/manifest';
import { OwnedApp } from '../disasters/OwnedApp';
import { eventually } from '../settle';

const APPS = 60;
const REPLICAS = 4;
/** Keeps each node well below its limit of pods. */
const BATCH = 20;
const HOST = 'kubernetes.io/hostname';
const [ZONE, RACK, SIZE, TAINT] = ['zone', 'rack', 'size', 'reserved'].map(
  it => `test.example.com/${it}`,
);
const LABELS = [
  [`${ZONE}=a`, `${RACK}=1`, `${SIZE}=4`],
  [`${ZONE}=a`, `${RACK}=2`, `${SIZE}=16`],
  [`${ZONE}=`, `${SIZE}=8`],
];

/** A StatefulSet with random constraints, and the node affinity of the volume that its pods share. */
function generate(seed: string, name: string, nodes: string[]) {
  let draws = 0;
  const pick = <T>(...items: T[]): T =>
    items[
      createHash('sha256')
        .update(`${seed} ${name} ${draws++}`)
        .digest()
        .readUInt32BE() % items.length
    ];
  const oneIn = <T>(odds: number, make: () => T): T | undefined =>
    pick(...Array(odds).keys()) === 0 ? make() : undefined;
  const some = <T>(make: () => T): T[] =>
    Array.from({ length: pick(1, 2) }, make);
  const requirement = () =>
    pick<object>(
      {
        key: ZONE,
        operator: pick('In', 'NotIn'),
        values: [pick('a', '', 'b')],
      },
      { key: RACK, operator: pick('Exists', 'DoesNotExist') },
      { key: SIZE, operator: pick('Gt', 'Lt'), values: [pick('4', '10')] },
      {
        key: HOST,
        operator: pick('In', 'NotIn'),
        values: some(() => pick(...nodes)),
      },
    );
  const terms = () => ({
    nodeSelectorTerms: some(() => ({ matchExpressions: some(requirement) })),
  });
  const required = (value: object) => ({
    requiredDuringSchedulingIgnoredDuringExecution: value,
  });
  const selector = { matchLabels: { app: name } };
  const among = (topologyKey = pick(HOST, ZONE, RACK)) => ({
    topologyKey,
    labelSelector: selector,
  });
  const volume = oneIn(3, terms);
  const spec = {
    containers: [
      {
        name: 'main',
        image: 'busybox',
        volumeMounts: [{ name: 'missing', mountPath: '/missing' }],
      },
    ],
    // The missing ConfigMap keeps a scheduled pod from starting, which would only cost time.
    volumes: [
      { name: 'missing', configMap: { name: 'missing' } },
      ...(volume
        ? [{ name: 'data', persistentVolumeClaim: { claimName: name } }]
        : []),
    ],
    automountServiceAccountToken: false,
    nodeSelector: oneIn(5, () => ({ [ZONE]: pick('a', '') })),
    tolerations: pick<object[]>(
      [],
      [{ key: TAINT, operator: 'Exists' }],
      [{ key: TAINT, value: pick('db', 'web'), effect: 'NoSchedule' }],
    ),
    affinity: {
      nodeAffinity: oneIn(3, () =>
        required(
          oneIn(4, () => ({
            nodeSelectorTerms: [
              {
                matchFields: [
                  {
                    key: 'metadata.name',
                    operator: 'NotIn',
                    values: [pick(...nodes)],
                  },
                ],
              },
            ],
          })) ?? terms(),
        ),
      ),
      podAntiAffinity: oneIn(4, () => required([among()])),
      podAffinity: oneIn(12, () => required([among()])),
    },
    topologySpreadConstraints: oneIn(2, () =>
      [...new Set(some(() => pick(HOST, ZONE, RACK)))].map(key => ({
        ...among(key),
        maxSkew: pick(1, 1, 2),
        whenUnsatisfiable: 'DoNotSchedule',
        minDomains: oneIn(4, () => pick(2, 4)),
        nodeAffinityPolicy: oneIn(4, () => 'Ignore'),
        nodeTaintsPolicy: oneIn(3, () => 'Honor'),
      })),
    ),
  };
  return {
    name,
    volume,
    selector,
    template: { metadata: { labels: selector.matchLabels }, spec },
    taken: [] as string[],
  };
}

/** A PersistentVolume with this node affinity, and the PVC that binds it. */
export function staticVolume(
  namespace: string,
  name: string,
  required: object,
  source: object,
): object[] {
  const common = { accessModes: ['ReadWriteMany'], storageClassName: '' };
  const volumeName = `${namespace}-${name}`;
  return [
    {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: volumeName, labels: { story: namespace } },
      spec: {
        ...common,
        ...source,
        capacity: { storage: '1Mi' },
        nodeAffinity: { required },
      },
    },
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name },
      spec: {
        ...common,
        volumeName,
        resources: { requests: { storage: '1Mi' } },
      },
    },
  ];
}

async function compare(
  app: OwnedApp,
  seed: string,
  names: string[],
): Promise<string> {
  const { kubectl } = app.run;
  const { namespace } = app.ref;
  const create = (objects: object[]) =>
    kubectl.run(['-n', namespace, 'create', '-f', '-'], {
      input: manifest(objects),
    });
  const apps = Array.from({ length: APPS }, (_, index) =>
    generate(seed, `app${index}`, names),
  );
  await create(
    apps.flatMap(it =>
      it.volume
        ? staticVolume(namespace, it.name, it.volume, {
            hostPath: { path: '/tmp' },
          })
        : [],
    ),
  );
  await app.kubectl(
    'wait',
    'pvc',
    '--all',
    '--for=jsonpath={.status.phase}=Bound',
    '--timeout=2m',
  );
  const [nodes, claims, persistentVolumes] = await Promise.all(
    (['nodes', 'persistentvolumeclaims', 'persistentvolumes'] as const).map(
      async resource =>
        (await kubectl.get(['-n', namespace, resource])).map(it =>
          projectObject(resource, it),
        ),
    ),
  );
  const freshness = RESOURCE_NAMES.map(resource => ({
    resource,
    state: 'live',
  }));
  const counts = { yes: 0, no: 0, unknown: 0 };
  for (let first = 0; first < APPS; first += BATCH) {
    const batch = apps.slice(first, first + BATCH);
    for (let ordinal = 0; ordinal < REPLICAS; ordinal++) {
      await create(
        batch.map(({ name, template: { metadata, spec } }) => ({
          apiVersion: 'v1',
          kind: 'Pod',
          metadata: { ...metadata, name: `${name}-${ordinal}` },
          spec,
        })),
      );
      const pods = await eventually(90_000, async () => {
        const all = await kubectl.get(['-n', namespace, 'pods']);
        assert(
          all.every(
            it =>
              it.spec.nodeName ||
              it.status.conditions?.[0].reason === 'Unschedulable',
          ),
        );
        return all;
      });
      for (const { name, selector, template, taken, volume } of batch) {
        const statefulSet = projectObject('statefulsets', {
          metadata: { name, namespace, uid: name },
          spec: { selector, template },
        });
        const inputs = {
          statefulSet,
          nodes,
          claims,
          persistentVolumes,
          freshness,
          pods: [],
          probes: new Map(),
        };
        const fit = fittingNodes(
          createContext(inputs as unknown as AppInputs),
          ordinal,
          taken,
        );
        const { nodeName } = pods.find(
          it => it.metadata.name === `${name}-${ordinal}`,
        )!.spec;
        const isRight = nodeName
          ? fit.found !== 'no' && fit.nodes.some(it => it.name === nodeName)
          : fit.found !== 'yes';
        assert(
          isRight,
          `${name}-${ordinal}: ${fit.found}, but its node is ${nodeName}. ${JSON.stringify({ taken, template, volume })}`,
        );
        counts[fit.found]++;
        if (nodeName) taken.push(nodeName);
      }
    }
    await app.kubectl('delete', 'pods', '--all', '--force', '--wait=false');
  }
  assert(counts.yes > 0 && counts.no > 0);
  return JSON.stringify(counts);
}

/** Compares the placement function with the scheduler. `PLACEMENT_SEED` generates other pods. */
export async function schedulerAgrees(app: OwnedApp): Promise<void> {
  const seed = process.env.PLACEMENT_SEED ?? '1';
  await app.step(
    `no answer is wrong for ${APPS * REPLICAS} pods of seed ${seed}`,
    async () => {
      const nodes = await app.workers();
      await setRules(app.run.kubectl, app.ref.namespace, NO_RULES);
      await app.kubectl(
        'taint',
        'node',
        nodes[1],
        `${TAINT}=db:NoSchedule`,
        '--overwrite',
      );
      try {
        for (const [index, labels] of LABELS.entries())
          await app.kubectl(
            'label',
            'node',
            nodes[index],
            ...labels,
            '--overwrite',
          );
        return await compare(app, seed, nodes);
      } finally {
        await app.kubectl('taint', 'node', nodes[1], `${TAINT}-`);
        await app.kubectl(
          'label',
          'nodes',
          '--all',
          `${ZONE}-`,
          `${RACK}-`,
          `${SIZE}-`,
        );
        await app.kubectl(
          'delete',
          'pv',
          `-l=story=${app.ref.namespace}`,
          '--wait=false',
        );
      }
    },
  );
}
