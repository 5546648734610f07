import { createConsulSet } from '../../world/testing/consulSet';
import { makeCertificates } from '../../world/testing/__testUtils__/makeCertificates';
import { TestCluster } from '../../world/testing/TestCluster';

const UP_SECONDS = 90;
/** Time for the kubelets to update a changed Secret in the containers. */
const SPREAD_SECONDS = 95;

describe('Consul that runs', () => {
  it('keeps the settings of autopilot that its first leader had, until somebody sets others', async () => {
    const cluster = new TestCluster(1, { world: false });
    createConsulSet(cluster, 'vault', { minQuorum: 2 });
    cluster.advance(UP_SECONDS);
    const autopilot = (pod: string, ...words: string[]) =>
      cluster.exec(pod, 'consul', 'operator', 'autopilot', ...words);
    expect((await autopilot('vault-0', 'get-config')).stdout).toBe(
      [
        'CleanupDeadServers = true',
        'LastContactThreshold = 200ms',
        'MaxTrailingLogs = 250',
        'MinQuorum = 2',
        'ServerStabilizationTime = 10s',
        'RedundancyZoneTag = ""',
        'DisableUpgradeMigration = false',
        'UpgradeVersionTag = ""',
        '',
      ].join('\n'),
    );
    expect(await autopilot('vault-1', 'set-config', '-min-quorum=3')).toEqual({
      stdout: 'Configuration updated!\n',
      stderr: '',
      exitCode: 0,
    });
    // Every server restarts with a new argument, and the leader changes.
    cluster.store.update('statefulsets', 'course', 'vault', draft => {
      const [{ args }] = draft.spec.template.spec.containers;
      args.push('-hcl=autopilot { min_quorum = 1 }');
    });
    cluster.advance(300);
    expect((await autopilot('vault-2', 'get-config')).stdout).toContain(
      'MinQuorum = 3\n',
    );
    const { stdout } = await autopilot('vault-2', 'state');
    expect(stdout).toMatch(/^Healthy: {22}true\nFailure Tolerance: {12}1\n/);
    expect(stdout.match(/^ {6}Node Status: {5}alive$/gm)).toHaveLength(3);
  });

  it('takes up renewed certificates when it is told to', async () => {
    const cluster = new TestCluster(1, { world: false });
    createConsulSet(cluster, 'vault', {
      certificates: await makeCertificates(),
    });
    cluster.advance(UP_SECONDS);
    const renewed = await makeCertificates();
    const encode = (text: string) => Buffer.from(text).toString('base64');
    cluster.store.update('secrets', 'course', 'vault-tls', draft => {
      draft.data = {
        'ca.crt': encode(renewed.authority),
        'tls.crt': encode(renewed.certificate),
        'tls.key': encode(renewed.key),
      };
    });
    cluster.advance(SPREAD_SECONDS);
    const peers = ['consul', 'operator', 'raft', 'list-peers'];
    expect((await cluster.exec('vault-0', ...peers)).stderr).toContain(
      'certificate signed by unknown authority',
    );
    for (const pod of ['vault-0', 'vault-1', 'vault-2']) {
      await cluster.exec(pod, 'sh', '-c', 'kill -HUP $(pidof consul)');
    }
    // Followers forward the request to the leader.
    for (const pod of ['vault-0', 'vault-1', 'vault-2']) {
      const { stdout } = await cluster.exec(pod, ...peers);
      expect(stdout.match(/ true /g)).toHaveLength(3);
    }
  });
});
