import { buildApp, parseConsulInput, setOf } from '../../common';
import { resolveUpdate } from './resolveUpdate';

const ref = { cluster: 'a', namespace: 'b', name: 'app' };
const KEYS = {
  containers: 'name',
  env: 'name',
  volumes: 'name',
  volumeMounts: 'mountPath',
};

/** The `fieldsV1` of a manager that has applied this value. */
function fieldsOf(value, name) {
  if (Array.isArray(value))
    return Object.fromEntries(
      KEYS[name]
        ? value.map(it => [
            `k:${JSON.stringify({ [KEYS[name]]: it[KEYS[name]] })}`,
            fieldsOf(it),
          ])
        : [],
    );
  return typeof value === 'object' && name !== 'nodeSelector'
    ? Object.fromEntries(
        Object.entries(value).map(([key, it]) => [
          `f:${key}`,
          fieldsOf(it, key),
        ]),
      )
    : {};
}

const rendered = input =>
  JSON.parse(
    JSON.stringify(
      setOf(buildApp(parseConsulInput({ ...ref, minQuorum: 2, ...input }))),
    ),
  );

function edited(input) {
  const set = rendered(input);
  const { metadata, spec } = set.spec.template;
  const [container] = spec.containers;
  metadata.labels.team = 'a';
  spec.nodeSelector = { disk: 'ssd' };
  spec.tolerations = [{ key: 'dedicated' }];
  spec.affinity = {
    ...spec.affinity,
    nodeAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1 }],
    },
  };
  spec.containers.push({ name: 'exporter', image: 'exporter:1' });
  spec.volumes.push({ name: 'scratch', emptyDir: {} });
  container.args = [
    ...container.args.filter(it => it !== '-ui'),
    '-log-level=warn',
  ];
  container.env.unshift({ name: 'GOGC', value: '50' });
  container.readinessProbe.periodSeconds = 30;
  return set;
}

function update(settings, set = edited(), applied = set) {
  const managedFields = [
    {
      manager: 'stateful-apps',
      operation: 'Apply',
      fieldsV1: fieldsOf(applied),
    },
  ];
  const { manifests, overwritten } = resolveUpdate(
    ref,
    { set: { ...set, metadata: { ...set.metadata, managedFields } } },
    settings,
  );
  return { set: setOf(manifests), overwritten };
}

it.each([
  { backupSchedule: '6h' },
  { servers: 5 },
  { image: 'hashicorp/consul:1.22.6' },
  { resources: { limits: { memory: '1Gi' } } },
  { antiAffinity: { type: 'off' } },
  { leave: { enabled: false } },
])('changes only %j', settings => {
  expect(update(settings)).toEqual({ set: edited(settings), overwritten: [] });
});

it("repeats another manager's values, and claims none of its other fields", () => {
  const { spec } = update({ servers: 5 }, edited(), rendered()).set.spec
    .template;
  expect(spec.containers).toMatchObject([
    { args: edited({ servers: 5 }).spec.template.spec.containers[0].args },
  ]);
  expect(spec.tolerations).toBeUndefined();
});

it('names an edit that it cannot keep', () => {
  expect(update({ readinessProbe: false }).overwritten).toEqual([
    'StatefulSet.spec.template.spec.containers[consul].readinessProbe',
  ]);
});

it('corrects bootstrap-expect of a scaled app only with its number of servers', () => {
  const scaled = edited();
  scaled.spec.replicas = 4;
  expect(update({ backupSchedule: '6h' }, scaled).set.spec).toEqual(
    scaled.spec,
  );
  expect(update({ servers: 5 }, scaled).set).toEqual(edited({ servers: 5 }));
});

it('sets the number of servers after the scale-down that precedes it', () => {
  const scaled = edited({ servers: 5 });
  scaled.spec.replicas = 3;
  expect(update({ servers: 3 }, scaled).set).toEqual(edited());
});
