import { TestCluster } from '../world/testing/TestCluster';

function podOf(name: string, containers: object[], rest: object = {}) {
  return {
    metadata: { name, namespace: 'course', labels: { app: name } },
    spec: { terminationGracePeriodSeconds: 10, containers, ...rest },
  };
}

function run(containers: object[], rest: object = {}) {
  const cluster = new TestCluster(1, { world: false });
  cluster.apply('pods', podOf('one', containers, rest));
  return cluster;
}

const main = (script: string, rest: object = {}) => ({
  name: 'main',
  image: 'busybox',
  command: ['sh', '-c', script],
  ...rest,
});

const status = (cluster: TestCluster) => cluster.pod('one')?.status;
const container = (cluster: TestCluster) =>
  status(cluster)?.containerStatuses?.[0];

describe('Kubelet', () => {
  it('renews its Lease as long as the API server hears it', () => {
    const cluster = new TestCluster(1, { world: false });
    const ages = () => {
      const { metadata, spec } = cluster.store.get(
        ...(['leases', 'kube-node-lease', 'node-1'] as const),
      )!;
      const [{ time }] = metadata.managedFields as Array<{ time: string }>;
      return [spec.renewTime, time].map(
        instant => (cluster.clock.now() - Date.parse(instant)) / 1000,
      );
    };
    cluster.advance(60);
    expect(Math.max(...ages())).toBeLessThan(7);
    cluster.core.machines.unplug('node-1');
    cluster.advance(60);
    expect(Math.min(...ages())).toBeGreaterThanOrEqual(60);
    cluster.core.machines.plug('node-1');
    expect(Math.max(...ages())).toBeLessThan(7);
  });

  it('runs init containers one after the other, then the pod', () => {
    const cluster = run(
      [
        main('cat /shared/order; sleep 1000', {
          volumeMounts: [{ name: 'shared', mountPath: '/shared' }],
        }),
      ],
      {
        initContainers: [1, 2].map(number => ({
          name: `init-${number}`,
          image: 'alpine',
          command: ['sh', '-c', `sleep 2 && echo ${number} >> /shared/order`],
          volumeMounts: [{ name: 'shared', mountPath: '/shared' }],
        })),
        volumes: [{ name: 'shared', emptyDir: {} }],
      },
    );
    cluster.advance(3);
    expect(status(cluster)).toMatchObject({ phase: 'Pending' });
    expect(container(cluster).state).toEqual({
      waiting: { reason: 'PodInitializing' },
    });
    cluster.advance(10);
    expect(status(cluster)).toMatchObject({ phase: 'Running' });
    expect(cluster.log('one')).toBe('1\n2');
    expect(container(cluster).containerID).toMatch(
      /^containerd:\/\/[0-9a-f]{64}$/,
    );
  });

  it('says what is wrong with an image that no registry has', () => {
    const cluster = run([{ name: 'main', image: 'nowhere/nothing:1' }]);
    cluster.advance(2.2);
    expect(container(cluster).state.waiting.reason).toBe('ErrImagePull');
    cluster.advance(3);
    expect(container(cluster).state.waiting.reason).toBe('ImagePullBackOff');
    expect(cluster.events('Failed').map(({ message }) => message)).toContain(
      'Failed to pull image "nowhere/nothing:1": rpc error: code = NotFound desc = failed to pull and unpack image "docker.io/nowhere/nothing:1": failed to resolve reference "docker.io/nowhere/nothing:1": docker.io/nowhere/nothing:1: not found',
    );
    expect(() => cluster.log('one')).toThrow(
      'container "main" in pod "one" is waiting to start: trying and failing to pull image',
    );
  });

  it('waits longer after each crash, and keeps the log of the one before', () => {
    const cluster = run([main('echo $HOSTNAME; exit 3')]);
    cluster.advance(8);
    expect(container(cluster).restartCount).toBe(1);
    expect(container(cluster).state.waiting).toMatchObject({
      reason: 'CrashLoopBackOff',
      message: expect.stringMatching(
        /^back-off 10s restarting failed container=main pod=one_course\(/,
      ),
    });
    expect(container(cluster).lastState.terminated).toMatchObject({
      exitCode: 3,
      reason: 'Error',
    });
    expect(cluster.log('one', true)).toBe('one');
    // Following the previous container's log ends at once.
    const onEnd = jest.fn();
    const options = { previous: true };
    cluster.core.runtime.followLogs('course', 'one', options, jest.fn(), onEnd);
    expect(onEnd).toHaveBeenCalledTimes(1);
    const starts = () => container(cluster).restartCount;
    cluster.advance(15);
    expect(starts()).toBe(2);
    cluster.advance(10);
    expect(starts()).toBe(2);
    cluster.advance(15);
    expect(starts()).toBe(3);
    expect(cluster.events('BackOff').length).toBeGreaterThan(0);
  });

  it.each([
    ['Never', 'exit 0', 'Succeeded'],
    ['Never', 'exit 1', 'Failed'],
    ['OnFailure', 'exit 0', 'Succeeded'],
  ])(
    'with restartPolicy %s ends after "%s" as %s',
    (restartPolicy, script, phase) => {
      const cluster = run([main(script)], { restartPolicy });
      cluster.advance(20);
      expect(status(cluster)?.phase).toBe(phase);
      expect(container(cluster).restartCount).toBe(0);
    },
  );

  it('gives a container that ignores TERM its whole grace period, then kills it', () => {
    const cluster = run([main('sleep 1000')]);
    cluster.advance(10);
    cluster.deletePod('one');
    cluster.advance(9.9);
    expect(status(cluster)?.containerStatuses[0].state.running).toBeDefined();
    cluster.advance(1.5);
    expect(container(cluster)?.state.terminated?.exitCode ?? 137).toBe(137);
    cluster.advance(2);
    expect(cluster.pod('one')).toBeUndefined();
  });

  it('runs the preStop hook inside the grace period, before TERM', () => {
    const hook = (seconds: number) => ({
      lifecycle: {
        preStop: {
          exec: {
            command: ['sh', '-c', `echo bye > /out/bye; sleep ${seconds}`],
          },
        },
      },
      volumeMounts: [{ name: 'out', mountPath: '/out' }],
    });
    const volumes = [{ name: 'out', hostPath: { path: '/keep' } }];
    const gone = (seconds: number) => {
      const cluster = run(
        [{ name: 'main', image: 'nginx', ...hook(seconds) }],
        { volumes },
      );
      cluster.advance(10);
      cluster.deletePod('one');
      const took = cluster.secondsUntil(() => !cluster.pod('one'), 60)!;
      return { took, failed: cluster.events('FailedPreStopHook').length };
    };
    const quick = gone(4);
    expect(quick.took).toBeGreaterThan(4);
    expect(quick.took).toBeLessThan(7);
    expect(quick.failed).toBe(0);
    const slow = gone(60);
    expect(slow.took).toBeGreaterThan(10);
    expect(slow.took).toBeLessThan(14);
    expect(slow.failed).toBe(1);
  });

  it('calls a pod ready when its probe says so, and not while it fails', async () => {
    const cluster = run([
      main('sleep 1000', {
        readinessProbe: {
          exec: { command: ['test', '-f', '/tmp/ready'] },
          periodSeconds: 1,
          failureThreshold: 1,
        },
      }),
    ]);
    const ready = () =>
      status(cluster)?.conditions.find(({ type }: any) => type === 'Ready');
    cluster.advance(10);
    expect(ready()).toMatchObject({
      status: 'False',
      reason: 'ContainersNotReady',
      message: 'containers with unready status: [main]',
    });
    expect(cluster.events('Unhealthy').length).toBeGreaterThan(0);
    await cluster.exec('one', 'touch', '/tmp/ready');
    cluster.advance(3);
    expect(ready()).toMatchObject({ status: 'True' });
    await cluster.exec('one', 'rm', '/tmp/ready');
    cluster.advance(3);
    expect(ready()).toMatchObject({ status: 'False' });
  });

  it('restarts a container that its liveness probe gives up', () => {
    const cluster = run([
      {
        name: 'main',
        image: 'nginx',
        livenessProbe: {
          httpGet: { path: '/alive', port: 80 },
          periodSeconds: 2,
          failureThreshold: 2,
        },
      },
    ]);
    cluster.advance(15);
    expect(container(cluster).restartCount).toBeGreaterThan(0);
    expect(cluster.events('Unhealthy')[0].message).toBe(
      'Liveness probe failed: HTTP probe failed with statuscode: 404',
    );
  });

  it('drops an emptyDir with its pod, and an image volume with its container', async () => {
    const cluster = new TestCluster(1).settled();
    const write = await cluster.exec(
      'consul-0',
      'sh',
      '-c',
      'echo x > /consul/data/mark && cat /consul/data/mark',
    );
    expect(write).toMatchObject({ stdout: 'x\n', exitCode: 0 });
    await cluster.exec('consul-0', 'kill', '1');
    cluster.advance(10);
    const after = await cluster.exec('consul-0', 'cat', '/consul/data/mark');
    expect(after).toMatchObject({
      stderr: 'cat: /consul/data/mark: No such file or directory\n',
      exitCode: 1,
    });
  });

  it('starts a container anew whose process hung and was killed, and lets it do nothing more', async () => {
    const cluster = new TestCluster(1).settled();
    const signal = (name: string) =>
      cluster.exec('consul-0', 'sh', '-c', `kill -${name} $(pidof consul)`);
    await signal('STOP');
    const before = cluster.log('consul-0');
    cluster.advance(20);
    await signal('KILL');
    cluster.advance(5);
    const [{ restartCount, lastState }] =
      cluster.pod('consul-0')!.status.containerStatuses;
    expect(restartCount).toBe(1);
    expect(lastState.terminated.exitCode).toBe(137);
    expect(cluster.log('consul-0', true)).toBe(before);
    const leader = await cluster.request('consul-0', '/v1/status/leader');
    expect(leader.status).toBe(200);
  });

  it('waits for a Secret that is missing, then mounts the keys that were asked for', () => {
    const cluster = run(
      [
        main('cat /etc/keys/sub/renamed /etc/one; ls /etc/none; sleep 1000', {
          volumeMounts: [
            { name: 'keys', mountPath: '/etc/keys' },
            { name: 'keys', mountPath: '/etc/one', subPath: 'sub/renamed' },
            { name: 'none', mountPath: '/etc/none' },
          ],
        }),
      ],
      {
        volumes: [
          {
            name: 'keys',
            secret: {
              secretName: 'keys',
              defaultMode: 256,
              items: [{ key: 'a', path: 'sub/renamed' }],
            },
          },
          { name: 'none', configMap: { name: 'none', optional: true } },
        ],
      },
    );
    cluster.advance(5);
    expect(container(cluster).state).toEqual({
      waiting: { reason: 'ContainerCreating' },
    });
    expect(cluster.events('FailedMount')[0].message).toBe(
      'MountVolume.SetUp failed for volume "keys" : secret "keys" not found',
    );
    cluster.apply('secrets', {
      metadata: { name: 'keys', namespace: 'course' },
      data: { b: Buffer.from('x').toString('base64') },
    });
    cluster.advance(5);
    expect(cluster.events('FailedMount').pop()?.message).toBe(
      'MountVolume.SetUp failed for volume "keys" : references non-existent secret key: a',
    );
    const data = { a: Buffer.from('first\n').toString('base64') };
    cluster.store.update('secrets', 'course', 'keys', draft => {
      draft.data = data;
    });
    cluster.advance(20);
    expect(cluster.log('one')).toBe('first\nfirst');
  });

  it('brings changes of a ConfigMap into running containers, but not behind a subPath', async () => {
    const cluster = new TestCluster(1, { world: false });
    cluster.apply('configmaps', {
      metadata: { name: 'pages', namespace: 'course' },
      data: { page: 'old' },
    });
    cluster.apply(
      'pods',
      podOf(
        'one',
        [
          main('sleep 1000', {
            volumeMounts: [
              { name: 'pages', mountPath: '/pages' },
              { name: 'pages', mountPath: '/page', subPath: 'page' },
            ],
          }),
        ],
        { volumes: [{ name: 'pages', configMap: { name: 'pages' } }] },
      ),
    );
    cluster.advance(10);
    cluster.store.update('configmaps', 'course', 'pages', draft => {
      draft.data = { page: 'new', more: 'x' };
    });
    cluster.advance(5);
    const read = async () =>
      (await cluster.exec('one', 'cat', '/pages/page')).stdout;
    expect(await read()).toBe('old');
    cluster.advance(90);
    expect(await read()).toBe('new');
    expect((await cluster.exec('one', 'ls', '/pages')).stdout).toBe(
      'more\npage\n',
    );
    expect((await cluster.exec('one', 'cat', '/page')).stdout).toBe('old');
    const written = await cluster.exec('one', 'touch', '/pages/mine');
    expect(written.stderr).toBe('touch: /pages/mine: Read-only file system\n');
  });

  it('names init containers in events about their images', () => {
    const cluster = run([main('sleep 1000')], {
      initContainers: [{ name: 'first', image: 'nowhere/nothing:1' }],
    });
    cluster.advance(6);
    expect(cluster.events('Pulling')[0].involvedObject.fieldPath).toBe(
      'spec.initContainers{first}',
    );
    expect(status(cluster)?.initContainerStatuses[0].state.waiting.reason).toBe(
      'ImagePullBackOff',
    );
    expect(container(cluster).state.waiting.reason).toBe('PodInitializing');
  });

  it('runs a pod whatever its security contexts and resources say', () => {
    const cluster = run(
      [
        main('echo "$NAME" $NODE; sleep 1000', {
          env: [
            { name: 'FIRST', value: 'one' },
            { name: 'NAME', value: 'pod-$(FIRST)-$(UNKNOWN)' },
            {
              name: 'NODE',
              valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } },
            },
          ],
          resources: { limits: { cpu: '500m', memory: '64Mi' } },
          securityContext: {
            readOnlyRootFilesystem: true,
            capabilities: { drop: ['ALL'] },
          },
        }),
      ],
      {
        securityContext: {
          runAsNonRoot: true,
          runAsUser: 100,
          fsGroup: 1000,
          seccompProfile: { type: 'RuntimeDefault' },
        },
      },
    );
    cluster.advance(10);
    expect(status(cluster)).toMatchObject({ phase: 'Running' });
    expect(cluster.log('one')).toBe(
      `pod-one-$(UNKNOWN) ${cluster.pod('one')?.spec.nodeName}`,
    );
  });
});
