import { execFile, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { mockCredentials } from '@backstage/backend-test-utils';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { rawNode, rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';

jest.setTimeout(60_000);

const HOST = 'kubernetes.io/hostname';
const SCRIPT = readFileSync(
  resolve(__dirname, '../../../../docs/upgrade-nodes.sh'),
  'utf8',
);
/** Lists $NODES, with $PODS on each, and prints its changes. After a drain, $LATER_PODS are there. */
const KUBECTL = `kubectl() {
  case $2 in
    nodes) echo $NODES ;;
    node) echo '{"metadata":{"name":"'$3'","labels":{"${HOST}":"host-'$3'","a.io/zone":"a"}}}' ;;
    pv) [ -n "$VOLUMES" ] && printf %s "$VOLUMES" ;;
    statefulsets) printf %s "$SETS" ;;
    pods) [ -n "$PODS" ] && printf %s "$PODS" ;;
    *) PODS=\${LATER_PODS:-$PODS}; echo $1 $2 ;;
  esac
}`;

const gateway = new FakeGateway();
let plugin;

function putNode(name) {
  const node = rawNode(name);
  node.metadata.labels[HOST] = `host-${name}`;
  gateway.put('nodes', node);
}

/** A single replica with a PVC, on a node of the same name. */
function putApp(name, { isLocal = false, isHeld = false }) {
  const set = rawStatefulSet(name);
  const pod = rawPod(name, 0);
  const claimName = `www-${name}-0`;
  const volumeMounts = [{ name: 'www', mountPath: '/data' }];
  const term = { key: HOST, operator: 'In', values: [`host-${name}`] };
  set.spec.volumeClaimTemplates = [{ metadata: { name: 'www' }, spec: {} }];
  set.spec.template.spec.containers[0].volumeMounts = volumeMounts;
  pod.spec.containers[0].volumeMounts = volumeMounts;
  pod.spec.volumes = [{ name: 'www', persistentVolumeClaim: { claimName } }];
  pod.spec.nodeName = name;
  putNode(name);
  gateway.put('statefulsets', set);
  gateway.put('pods', pod);
  gateway.put('persistentvolumeclaims', {
    metadata: {
      name: claimName,
      namespace: 'course',
      uid: claimName,
      labels: { app: name },
    },
    spec: { volumeName: name },
    status: { phase: 'Bound' },
  });
  gateway.put('persistentvolumes', {
    metadata: { name, uid: `pv-${name}` },
    spec: {
      claimRef: { namespace: 'course', name: claimName },
      ...(isLocal
        ? {
            local: { path: '/disk' },
            nodeAffinity: {
              required: { nodeSelectorTerms: [{ matchExpressions: [term] }] },
            },
          }
        : { csi: { driver: 'rbd.csi.ceph.com' } }),
    },
  });
  if (isHeld)
    gateway.put('poddisruptionbudgets', {
      metadata: { name, namespace: 'course', uid: 'pdb' },
      spec: { maxUnavailable: 0, selector: { matchLabels: { app: name } } },
    });
}

function upgrade(NODES, { command = 'true', ...settings } = {}) {
  const env = {
    PATH: process.env.PATH,
    BACKSTAGE_URL: new URL(plugin.url).origin,
    BACKSTAGE_TOKEN: mockCredentials.user.token(),
    TIMEOUT_SECONDS: '0',
    PODS: '{"items":[]}',
    VOLUMES: '{"items":[]}',
    SETS: '{"items":[]}',
    NODES,
    ...settings,
  };
  return new Promise(done =>
    execFile(
      'sh',
      ['-c', `${KUBECTL}\n${SCRIPT}`, '-', 'one', command],
      { env },
      (error, stdout, stderr) =>
        done({
          code: error?.code ?? 0,
          stdout,
          stderr,
          entries: stderr.match(/^\S+=[\w-]+(?=: )/gm) ?? [],
        }),
    ),
  );
}

const REFUSED = { code: 1, stdout: '' };
const drained = (...nodes) => ({
  code: 0,
  stdout: nodes.map(it => `drain ${it}\nuncordon ${it}\n`).join(''),
});

function scratchPod(
  name,
  kind,
  owner,
  { apiVersion = 'apps/v1', ...rest } = {},
) {
  return {
    metadata: {
      name,
      namespace: 'shop',
      labels:
        kind === 'ReplicaSet' ? { 'pod-template-hash': '7d9' } : undefined,
      ownerReferences: kind && [
        { apiVersion, kind, name: owner, controller: true },
      ],
    },
    spec: { volumes: [{ name: 'tmp', emptyDir: {} }] },
    status: { phase: 'Running' },
    ...rest,
  };
}
const podList = (...items) => JSON.stringify({ items });

const hasTools = ['curl', 'jq'].every(
  it => !spawnSync(it, ['--version']).error,
);

(hasTools ? describe : describe.skip)(
  "the manual's script (requires curl and jq)",
  () => {
    beforeAll(async () => {
      putNode('spare');
      putApp('network', {});
      putApp('local', { isLocal: true });
      putApp('held', { isLocal: true, isHeld: true });
      plugin = await startPlugin({ gateway });
      for (const name of ['network', 'local', 'held'])
        await plugin.ready(`/apps/one/course/${name}`);
    });

    afterAll(() => plugin.stop());

    it('passes a single replica on a network disk, and prints its downtime', async () => {
      expect(await upgrade('network')).toMatchObject({
        ...drained('network'),
        stderr: expect.stringMatching(
          /^course\/network: Temporarily unavailable/,
        ),
      });
    });

    it('reports each finding once before the first node, and proceeds once all are accepted', async () => {
      const first = await upgrade('spare local local');
      expect(first).toMatchObject({
        ...REFUSED,
        stderr: expect.stringContaining('set KEEPS_DISKS=true'),
        entries: ['course/local=data-lost', 'course/local=down'],
      });
      expect(
        await upgrade('spare local', { ACCEPT: first.entries.join(', ') }),
      ).toMatchObject(drained('spare', 'local'));
    });

    it('judges only the drain if the disks are kept', async () => {
      const ACCEPT = 'course/local=down';
      expect(await upgrade('local', { KEEPS_DISKS: 'true' })).toMatchObject({
        ...REFUSED,
        entries: [ACCEPT],
      });
      expect(await upgrade('local', { ACCEPT })).toMatchObject(REFUSED);
      expect(
        await upgrade('local', { KEEPS_DISKS: 'true', ACCEPT }),
      ).toMatchObject(drained('local'));
    });

    it('does not lose a disk behind an accepted block', async () => {
      const ACCEPT = 'course/held=blocked';
      expect(await upgrade('held', { ACCEPT })).toMatchObject({
        ...REFUSED,
        entries: ['course/held=data-lost'],
      });
      expect(
        await upgrade('held', { ACCEPT, KEEPS_DISKS: 'true' }),
      ).toMatchObject(drained('held'));
    });

    it('lists the pods whose emptyDir no forecast covers', async () => {
      const PODS = podList(
        scratchPod('cart-7d9-a', 'ReplicaSet', 'cart-7d9'),
        scratchPod('cart-7d9-b', 'ReplicaSet', 'cart-7d9'),
        scratchPod('debug'),
        scratchPod('kruise-0', 'StatefulSet', 'kruise', {
          apiVersion: 'apps.kruise.io/v1beta1',
        }),
        scratchPod('db-0', 'StatefulSet', 'db'),
        scratchPod('agent-a', 'DaemonSet', 'agent'),
        scratchPod('static', 'Node', 'spare'),
        scratchPod('done-a', 'Job', 'done', { status: { phase: 'Succeeded' } }),
        scratchPod('plain-a', 'Job', 'plain', { spec: {} }),
      );
      const first = await upgrade('spare', { PODS, ACCEPT: 'lab/*=emptydir' });
      expect(first).toMatchObject({
        ...REFUSED,
        stderr: expect.stringMatching(/cart-7d9-a[^]*cart-7d9-b/),
        entries: ['cart', 'cart', 'debug', 'kruise'].map(
          it => `shop/${it}=emptydir`,
        ),
      });
      for (const ACCEPT of [
        first.entries.join(),
        'shop/*=emptydir',
        'one/shop/*=emptyDir',
      ])
        expect(await upgrade('spare', { PODS, ACCEPT })).toMatchObject(
          drained('spare'),
        );
    });

    it('stops for the disks that no forecast covers, unless they are kept', async () => {
      const mounting = (volume, readOnly = false) => ({
        spec: {
          volumes: [{ name: 'data', ...volume }],
          containers: [{ volumeMounts: [{ name: 'data', readOnly }] }],
        },
      });
      const claim = claimName =>
        mounting({ persistentVolumeClaim: { claimName } });
      const hostPath = { path: '/srv' };
      const pinned = (key, value, field = 'matchExpressions') => ({
        nodeAffinity: {
          required: {
            nodeSelectorTerms: [
              { [field]: [{ key, operator: 'In', values: [value] }] },
            ],
          },
        },
      });
      const here = pinned(HOST, 'host-spare');
      const volume = (name, spec, phase = 'Bound') => ({
        spec: { claimRef: { namespace: 'shop', name }, ...spec },
        status: { phase },
      });
      const settings = {
        PODS: podList(
          scratchPod(
            'cart-7d9-a',
            'ReplicaSet',
            'cart-7d9',
            mounting({ hostPath }),
          ),
          scratchPod('reader', 'Job', 'reader', mounting({ hostPath }, true)),
          scratchPod('agent-a', 'DaemonSet', 'agent', mounting({ hostPath })),
          scratchPod('static', 'Node', 'spare', mounting({ hostPath })),
          scratchPod('pg-1', 'Cluster', 'pg', claim('pg-1')),
          scratchPod('wiki-a', 'Job', 'wiki', claim('wiki-files')),
          scratchPod('blog-a', 'Job', 'blog', claim('zonal')),
          scratchPod('db-0', 'StatefulSet', 'db', claim('shared')),
        ),
        VOLUMES: podList(
          volume('pg-1', here),
          volume('wiki-files', { hostPath }),
          volume('unmounted', pinned('metadata.name', 'spare', 'matchFields')),
          volume('zonal', pinned('a.io/zone', 'a')),
          volume('elsewhere', { hostPath, ...pinned(HOST, 'host-local') }),
          volume('released', here, 'Released'),
          volume('shared', here),
          volume('data-db-1', here),
        ),
        SETS: podList({
          metadata: { namespace: 'shop', name: 'db' },
          spec: { volumeClaimTemplates: [{ metadata: { name: 'data' } }] },
        }),
      };
      const first = await upgrade('spare', {
        ...settings,
        ACCEPT: 'shop/*=emptydir',
      });
      expect(first).toMatchObject({
        ...REFUSED,
        entries: ['cart', 'pg', 'wiki', 'unmounted'].map(
          it => `shop/${it}=disk`,
        ),
      });
      for (const consent of [
        { ACCEPT: first.entries.join() },
        { ACCEPT: 'shop/*=disk' },
        { KEEPS_DISKS: 'true', VOLUMES: '' },
      ])
        expect(
          await upgrade('spare', { ...settings, ...consent }),
        ).toMatchObject(drained('spare'));
    });

    it('stops for a pod with an emptyDir that arrives during the upgrade', async () => {
      expect(
        await upgrade('spare network', {
          LATER_PODS: podList(scratchPod('debug')),
        }),
      ).toMatchObject({
        ...drained('spare'),
        code: 1,
        entries: ['shop/debug=emptydir'],
      });
    });

    it('undoes its cordon when it gives up', async () => {
      expect(await upgrade('spare', { command: 'false' })).toMatchObject({
        ...drained('spare'),
        code: 1,
      });
    });

    it.each([
      [{ ACCEPT: 'db=fine' }, '"db=fine" is invalid'],
      [{ KEEPS_DISKS: 'no' }, 'must be true or false'],
      [{ NODES: 'node-9' }, 'no node node-9'],
      [{ PODS: '' }, 'Cannot list the pods of spare'],
      [{ VOLUMES: '' }, 'Cannot list the pods of spare, the PersistentVolumes'],
      [{ PODS: 'Forbidden' }, 'Cannot list the pods of spare'],
    ])('changes nothing with %j', async (settings, message) => {
      expect(await upgrade('spare', settings)).toMatchObject({
        ...REFUSED,
        stderr: expect.stringContaining(message),
      });
    });
  },
);
