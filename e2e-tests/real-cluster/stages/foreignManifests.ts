import { AppRef, AppView } from '@stateful-apps/backstage-plugin-common';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CLUSTER } from '../backend/settings';
import { NO_RULES, setRules } from '../cluster/admissionRules';
import { Run } from '../Run';
import { eventually } from '../settle';

const MANIFESTS = join(
  __dirname,
  '../../../plugins/stateful-apps-engine/src/__fixtures__/manifests',
);
const WITHIN_MS = 150_000;

const namespaceOf = (prefix: string) => `${prefix}-foreign`;

/** The third-party app that requires an ACL token. */
export function foreignConsul(prefix: string): AppRef {
  return {
    cluster: CLUSTER,
    namespace: namespaceOf(prefix),
    name: 'consul-server',
  };
}

/**
 * Creates certificates, a gossip key and the Secrets that the third-party
 * manifests expect.
 */
const SECRETS = `
new='openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
$new -x509 -days 2 -subj '/CN=Foreign CA' -addext 'keyUsage=critical,keyCertSign,cRLSign' -keyout ca.key -out ca.crt
$new -subj /CN=server -addext 'extendedKeyUsage=serverAuth,clientAuth' \\
  -addext 'subjectAltName=DNS:server.dc1.consul,DNS:server.dc1.cluster.local,DNS:localhost,IP:127.0.0.1' -keyout tls.key |
  openssl x509 -req -CA ca.crt -CAkey ca.key -CAcreateserial -days 2 -copy_extensions copy -out tls.crt
key=$(openssl rand -base64 32)
create='kubectl -n NAMESPACE create secret generic'
$create consul --from-literal=gossip-encryption-key="$key" \\
  --from-file=ca.pem=ca.crt --from-file=consul.pem=tls.crt --from-file=consul-key.pem=tls.key
$create consul-gossip --from-literal=key="$key"
$create consul-ca-cert --from-file=tls.crt=ca.crt
$create consul-server-cert --from-file=tls.crt --from-file=tls.key
`;

/**
 * Joins the servers manually: one that starts before the others have DNS names
 * finds only itself and stops looking.
 */
async function joinServers(run: Run, namespace: string): Promise<void> {
  await run.kubectl.run([
    ...['--namespace', namespace, 'rollout', 'status', 'statefulset/consul'],
    '--timeout=120s',
  ]);
  const pods = await run.kubectl.get(['--namespace', namespace, 'pods']);
  const addresses = pods.map(({ status }) => status.podIP);
  const join = ['consul', 'join', ...addresses];
  await eventually(60_000, () =>
    run.kubectl.mustExec(namespace, 'consul-0', join),
  );
}

/**
 * Third-party manifests get a status. The test's Consul image replaces images
 * that are unavailable.
 */
export async function foreignManifests(run: Run): Promise<void> {
  const { report, kubectl, prefix } = run;
  const namespace = namespaceOf(prefix);
  const folder = await mkdtemp(join(tmpdir(), 'foreign-'));
  const inNamespace = (...args: string[]) =>
    kubectl.run(['--namespace', namespace, ...args]);
  const apply = async (name: string) => {
    const text = await readFile(join(MANIFESTS, `${name}.yaml`), 'utf8');
    await kubectl.apply(
      text
        .replace(/image: \S*consul\S*:\S+/g, 'image: hashicorp/consul:1.22')
        // This command queries a cloud provider for the region.
        .replace(/exec consul-k8s-control-plane .*/, 'exit 0')
        // The snapshot agent requires Consul Enterprise.
        .replace('exec /bin/consul snapshot agent -interval=1h', 'sleep 9999')
        .replace(/storage: \d+Gi/g, 'storage: 100Mi'),
      namespace,
    );
  };
  const healthy = (name: string, set: string, look: (view: AppView) => void) =>
    report.check(`foreign manifest: ${name}`, () =>
      eventually(WITHIN_MS, async () => {
        const ref = { cluster: CLUSTER, namespace, name: set };
        const view = await run.api.app(ref);
        if (view.verdict.state !== 'healthy') {
          throw new Error(`${view.verdict.state}: ${view.verdict.sentence}`);
        }
        look(view);
        return view.verdict.sentence;
      }),
    );
  const expectSetting = (view: AppView, name: string, value: string) => {
    const found = view.settings.find(each => each.name === name);
    const text = `${found?.value} (${found?.source})`;
    if (text !== value) throw new Error(`${name} is ${text}, not ${value}`);
  };
  const remove = async (set: string) => {
    await inNamespace('delete', `statefulset/${set}`, '--cascade=foreground');
  };

  await kubectl.run(['create', 'namespace', namespace]);
  await setRules(kubectl, namespace, NO_RULES);
  await run.allowProbing(namespace);
  await run.allowConnecting(namespace);
  try {
    await kubectl.script(
      `cd ${folder}\n${SECRETS.replaceAll('NAMESPACE', namespace)}`,
    );

    await apply('kelseyhightower');
    await joinServers(run, namespace);
    await healthy(
      'certificates of both sides, a domain of its own',
      'consul',
      view => {
        expectSetting(view, 'https-port', '8443 (ports)');
        expectSetting(view, 'domain', 'cluster.local (args)');
        // The setting is in a ConfigMap, which the plugin does not read.
        expectSetting(view, 'ca-file', '/etc/tls/ca.pem (server)');
      },
    );
    await remove('consul');

    await apply('stable-consul');
    const stable = 'my-release-consul';
    await healthy('a script that computes flags, other names', stable, view => {
      expectSetting(view, 'http-port', '8555 (args)');
      const names = view.identities.map(({ member }) => member?.name);
      if (
        !names.every(name => name?.startsWith(`${stable}-`)) ||
        view.otherMembers.length
      ) {
        throw new Error(`members ${names}`);
      }
    });
    await remove(stable);

    const chart = foreignConsul(prefix);
    await apply('consul-k8s');
    await report.check('foreign manifest: its bootstrap token', async () => {
      const { tokenFile, caFile } = run.access(chart);
      await writeFile(caFile, await readFile(join(folder, 'ca.crt')));
      const output = await eventually(WITHIN_MS, () =>
        inNamespace(
          'exec',
          `${chart.name}-0`,
          '-c',
          'consul',
          '--',
          'consul',
          'acl',
          'bootstrap',
        ),
      );
      await writeFile(tokenFile, /^SecretID:\s+(\S+)$/m.exec(output)![1]);
    });
    await healthy('a config map, https and tokens only', chart.name, view =>
      expectSetting(view, 'https-port', '8501 (env)'),
    );
    await remove(chart.name);

    await apply('nginx-pods');
    await report.check(
      'foreign manifest: pods by themselves are no apps',
      async () => {
        await inNamespace(
          'wait',
          '--for=condition=Ready',
          'pod/nginx-with-volume',
          '--timeout=60s',
        );
        const { items } = await run.api.apps(`namespace=${namespace}`);
        if (items.length) throw new Error(items.map(({ id }) => id).join());
      },
    );
  } finally {
    await rm(folder, { recursive: true });
    await kubectl.run(['delete', 'namespace', namespace, '--wait=false']);
  }
}
