import { execFile } from 'node:child_process';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PracticeCluster } from '../PracticeCluster';
import { startPracticeCluster } from '../startPracticeCluster';
import { findKubectl } from './testing/findKubectl';

const kubectl = findKubectl();

const MANIFEST = `apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  ports: [{port: 80, name: web}]
  selector: {app: shop}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shop}
spec:
  serviceName: shop
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      terminationGracePeriodSeconds: 1
      containers: [{name: nginx, image: nginx}]
`;

// Each kubectl call starts a process, which is slow on a busy host.
jest.setTimeout(180_000);

const describeKubectl = kubectl ? describe : describe.skip;
const title = kubectl ?? 'a client (requires kubectl on PATH or in KUBECTL)';

/** The expected output is that of a real Kubernetes 1.34 cluster. */
describeKubectl(`${title} that writes`, () => {
  let cluster: PracticeCluster;
  let home: string;

  beforeEach(async () => {
    cluster = await startPracticeCluster({ speed: 10 });
    home = mkdtempSync(join(tmpdir(), 'practice-cluster-'));
    writeFileSync(join(home, 'kubeconfig'), cluster.kubeconfig());
    file('shop.yaml', MANIFEST);
  });
  afterEach(async () => {
    await cluster.close();
    rmSync(home, { recursive: true });
  });

  function file(name: string, text: string) {
    writeFileSync(join(home, name), text);
    return name;
  }

  /** Standard output and error together, and the exit code. */
  async function run(...args: string[]) {
    return new Promise<{ text: string; code: number }>(resolve => {
      const env = {
        ...process.env,
        HOME: home,
        KUBECONFIG: join(home, 'kubeconfig'),
        KUBE_EDITOR: join(home, 'editor'),
      };
      execFile(
        kubectl!,
        args,
        { env, cwd: home, timeout: 60_000 },
        (error, stdout, stderr) =>
          resolve({ text: stdout + stderr, code: Number(error?.code ?? 0) }),
      );
    });
  }
  const says = async (...args: string[]) => (await run(...args)).text;

  it('tries out and compares without a trace', async () => {
    const tried = await says('apply', '--dry-run=server', '-f', 'shop.yaml');
    expect(tried).toBe(
      'service/shop created (server dry run)\nstatefulset.apps/shop created (server dry run)\n',
    );
    expect(await says('get', 'sts', 'shop')).toContain('NotFound');
    const difference = await run('diff', '-f', 'shop.yaml');
    expect(difference.code).toBe(1);
    expect(difference.text).toContain('+  replicas: 2');

    await run('apply', '-f', 'shop.yaml');
    expect(await run('diff', '-f', 'shop.yaml')).toEqual({ text: '', code: 0 });
    expect(await says('apply', '-f', 'shop.yaml')).toBe(
      'service/shop unchanged\nstatefulset.apps/shop unchanged\n',
    );
    const one = file(
      'one.yaml',
      MANIFEST.replace('replicas: 2', 'replicas: 1'),
    );
    const smaller = await run('diff', '-f', one);
    expect(smaller.code).toBe(1);
    expect(smaller.text).toMatch(/- {2}replicas: 2\n\+ {2}replicas: 1/);
    expect(await says('delete', 'sts', 'shop', '--dry-run=server')).toMatch(
      /deleted.* \(server dry run\)/,
    );
    expect(cluster.store.get('statefulsets', 'course', 'shop')).toBeDefined();
  });

  it('applies on the server, with managers and conflicts', async () => {
    await run('apply', '-f', 'shop.yaml');
    const moved = await says('apply', '--server-side', '-f', 'shop.yaml');
    expect(moved).toBe(
      'service/shop serverside-applied\nstatefulset.apps/shop serverside-applied\n',
    );
    const one = file(
      'one.yaml',
      MANIFEST.replace('replicas: 2', 'replicas: 1'),
    );
    const other = [
      'apply',
      '--server-side',
      '--field-manager=other',
      '-f',
      one,
    ];
    expect(await says(...other)).toContain(
      'Apply failed with 1 conflict: conflict with "kubectl": .spec.replicas',
    );
    expect(await says(...other, '--force-conflicts')).toContain(
      'statefulset.apps/shop serverside-applied',
    );
    await run('rollout', 'status', 'sts/shop', '--timeout=50s');
    await run('scale', 'sts', 'shop', '--replicas=2');
    const managers = await says(
      'get',
      'sts',
      'shop',
      '--show-managed-fields',
      '-o',
      'jsonpath={range .metadata.managedFields[*]}{.manager} {.operation} {.subresource}{"\\n"}{end}',
    );
    expect(managers.trim().split('\n').sort()).toEqual([
      'kube-controller-manager Update status',
      'kubectl Apply ',
      'kubectl Update scale',
      'kubectl-last-applied Apply ',
      'other Apply ',
    ]);
    expect(await says('get', 'sts', 'shop', '-o', 'yaml')).not.toContain(
      'managedFields',
    );
  });

  it('edits, replaces, labels and annotates', async () => {
    await run('apply', '-f', 'shop.yaml');
    // Edits only `spec`, because `status` may also contain `replicas: 2`.
    file(
      'editor',
      '#!/bin/sh\nsed -i "/^spec:/,/^status:/s/replicas: 2/replicas: 1/" "$1"\n',
    );
    chmodSync(join(home, 'editor'), 0o700);
    expect(await says('edit', 'sts', 'shop')).toBe(
      'statefulset.apps/shop edited\n',
    );
    expect(await says('edit', 'sts', 'shop')).toBe(
      'Edit cancelled, no changes made.\n',
    );
    expect(await says('replace', '-f', 'shop.yaml')).toBe(
      'service/shop replaced\nstatefulset.apps/shop replaced\n',
    );
    expect(await says('label', 'sts', 'shop', 'x=y')).toContain('labeled');
    expect(await says('label', 'sts', 'shop', 'x=z')).toBe(
      "error: 'x' already has a value (y), and --overwrite is false\n",
    );
    expect(await says('annotate', 'sts', 'shop', 'a=b')).toContain('annotated');
    const set = cluster.store.get('statefulsets', 'course', 'shop');
    expect(set).toMatchObject({
      metadata: { labels: { x: 'y' }, annotations: { a: 'b' } },
      spec: { replicas: 2 },
    });
  });

  it('refuses fields that are not there and sizes that are none', async () => {
    const bad = file(
      'bad.yaml',
      MANIFEST.replace('replicas: 2', 'replicaz: 2'),
    );
    const refused =
      'Error from server (BadRequest): error when creating "bad.yaml": StatefulSet in version "v1" cannot be handled as a StatefulSet: strict decoding error: unknown field "spec.replicaz"\n';
    expect(await says('create', '-f', bad)).toContain(refused);
    expect(
      await says('apply', '--validate=warn', '--dry-run=server', '-f', bad),
    ).toContain('Warning: unknown field "spec.replicaz"\n');
    expect(await says('apply', '--server-side', '-f', bad)).toContain(
      'failed to create typed patch object (course/shop; apps/v1, Kind=StatefulSet): .spec.replicaz: field not declared in schema',
    );
  });

  it('creates kinds one by one', async () => {
    for (const [args, said] of [
      ['secret generic s --from-literal=a=b', 'secret/s created'],
      ['configmap c --from-literal=a=b', 'configmap/c created'],
      ['serviceaccount sa', 'serviceaccount/sa created'],
      [
        'role r --verb=get,list --resource=pods',
        'role.rbac.authorization.k8s.io/r created',
      ],
      [
        'rolebinding b --role=r --serviceaccount=course:sa',
        'rolebinding.rbac.authorization.k8s.io/b created',
      ],
      [
        'poddisruptionbudget p --selector=app=web --max-unavailable=50%',
        'poddisruptionbudget.policy/p created',
      ],
      ['service clusterip v --tcp=80:8080', 'service/v created'],
      ['namespace lab', 'namespace/lab created'],
    ]) {
      expect(await says('create', ...args.split(' '))).toBe(`${said}\n`);
    }
    const canI = ['auth', 'can-i', '--as=system:serviceaccount:course:sa'];
    expect(await says(...canI, 'list', 'pods')).toBe('yes\n');
    expect(await says(...canI, 'list', 'secrets')).toBe('no\n');
    expect(await says('get', 'pdb', 'p')).toMatch(/p +N\/A +50% +\d/);
    expect(
      cluster.store.get('services', 'course', 'v')?.spec.ports,
    ).toMatchObject([{ port: 80, targetPort: 8080 }]);
    expect(await says('delete', 'namespace', 'lab', '--timeout=50s')).toContain(
      'namespace "lab" deleted',
    );
  });
});
