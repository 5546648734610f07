import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { signIn } from '../backend/signIn';
import { assertHas, chart, PDB, PEERS, write } from '../disasters/charts';
import { OwnedApp } from '../disasters/OwnedApp';
import { eventually } from '../settle';

const APART = {
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      {
        topologyKey: 'kubernetes.io/hostname',
        labelSelector: PDB.spec.selector,
      },
    ],
  },
};

const renamed = (objects: object[], name: string) =>
  JSON.parse(JSON.stringify(objects).replaceAll('"db"', `"${name}"`));

/** One replica each: on a local volume, on an emptyDir, and a Deployment's on an emptyDir. */
function singles(): object[] {
  const cache = chart(
    { replicas: 1, volumeClaimTemplates: undefined },
    {},
    { volumes: [{ name: 'data', emptyDir: {} }] },
  );
  const [, { metadata, spec }] = renamed(cache, 'scratch');
  const { selector, template } = spec;
  return [
    ...renamed(chart({ replicas: 1 }), 'single'),
    ...renamed(cache, 'cache'),
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { selector, template },
    },
  ];
}

/** Runs the manual's script with real drains, beside a quorum and a single replica on local volumes, and two workloads on an emptyDir. */
export async function nodesUpgraded(app: OwnedApp): Promise<void> {
  const { run, ref, backend } = app;
  const script = await readFile(
    join(run.checkout, 'docs', 'upgrade-nodes.sh'),
    'utf8',
  );
  const token = await signIn(backend.api.baseUrl);
  const upgrade = (settings: string) =>
    run.kubectl
      .script(
        `BACKSTAGE_URL=${backend.api.baseUrl} BACKSTAGE_TOKEN=${token} NODE_SELECTOR='!node-role.kubernetes.io/control-plane' ${settings}
count_ready() { echo "ready: $(kubectl -n ${ref.namespace} get statefulset/db -o 'jsonpath={.status.readyReplicas}')"; }
set -- ${ref.cluster} count_ready\n${script}`,
        900_000,
      )
      // The error quotes the script, and with it the token.
      .catch(error => {
        throw new Error(error.message.split(script).at(-1));
      });
  const cordoned = () =>
    app.kubectl(
      'get',
      'nodes',
      '--field-selector=spec.unschedulable=true',
      '-o=name',
    );
  const entry = (name: string) => `${ref.namespace}/${name}`;
  const findingsOf = (settings: string) =>
    upgrade(settings).then(
      () => assert.fail('The script found nothing.'),
      ({ message }: Error) => {
        assert.match(message, /No node was changed/);
        return [...new Set(message.match(/^\S+=[\w-]+(?=: )/gm))];
      },
    );
  const inPlace = [
    entry('cache=data-lost'),
    entry('single=down'),
    entry('scratch=emptydir'),
  ];
  let found: string[] = [];
  const accepting = (...more: string[]) =>
    `KEEPS_DISKS=true ACCEPT=${[...found, ...more].join()}`;

  await app.step(
    'an outage, a lost emptyDir and an uncovered pod stop it before the first node',
    async () => {
      await app.apply([
        ...singles(),
        PDB,
        ...chart({}, PEERS, { affinity: APART }),
      ]);
      await write(app, 'kept');
      await eventually(90_000, async () => {
        found = await findingsOf('KEEPS_DISKS=true');
        // The cluster's own workloads may have an emptyDir too.
        assert.deepEqual(
          found.filter(
            it => it.startsWith(entry('')) || !it.endsWith('=emptydir'),
          ),
          inPlace,
        );
      });
      assert.equal(await cordoned(), '');
    },
  );
  await app.step(
    'a command that may replace the node stops for local disks',
    async () => {
      const findings = await findingsOf(`${accepting()} KEEPS_DISKS=false`);
      assert(findings.includes(entry('single=data-lost')), findings.join());
      assert.equal(await cordoned(), '');
    },
  );
  await app.step(
    'once that is accepted, every node is drained with a majority ready',
    async () => {
      const output = await upgrade(accepting());
      assert.deepEqual(output.match(/^ready: .*/gm), Array(3).fill('ready: 2'));
      await assertHas(app, 'kept');
      assert.equal(await cordoned(), '');
    },
  );
  await app.step('a drain that times out leaves no cordon', async () => {
    await app.apply([{ ...PDB, spec: { ...PDB.spec, maxUnavailable: 0 } }]);
    await assert.rejects(
      upgrade(`${accepting(entry('db=blocked'))} TIMEOUT_SECONDS=30`),
      /disruption budget/,
    );
    assert.equal(await cordoned(), '');
  });
}
