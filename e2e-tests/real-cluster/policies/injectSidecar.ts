import { once } from 'node:events';
import { createServer } from 'node:https';
import { AddressInfo, BlockList } from 'node:net';
import { networkInterfaces } from 'node:os';
import { json } from 'node:stream/consumers';
import { IDLE_PROBE, RESOURCES } from '../cluster/compliant';
import { manifest } from '../cluster/manifest';
import { Skip } from '../Report';
import { Run } from '../Run';
import { shell } from '../shell';

/** Kubernetes sorts container statuses by name, so this one comes before Consul's. */
export const SIDECAR = {
  name: 'access-log',
  image: 'busybox',
  command: ['sh', '-c', 'trap exit TERM; sleep 86400 & wait'],
  resources: RESOURCES,
  livenessProbe: IDLE_PROBE,
  securityContext: { runAsUser: 65534 },
};

/** This host's address in the network of the cluster's nodes. */
async function addressAmongNodes({ kubectl, workers }: Run): Promise<string> {
  const node = await kubectl.run([
    'get',
    `node/${workers[0]}`,
    '-o=jsonpath={.status.addresses[?(@.type=="InternalIP")].address}',
  ]);
  for (const own of Object.values(networkInterfaces()).flat()) {
    if (own?.family !== 'IPv4' || !own.cidr) continue;
    const subnet = new BlockList();
    subnet.addSubnet(own.address, Number(own.cidr.split('/')[1]));
    if (subnet.check(node.split(' ')[0])) return own.address;
  }
  throw new Skip(
    "This host is outside the nodes' network, so it cannot serve a webhook.",
  );
}

/** Serves a webhook that adds {@link SIDECAR} to each new pod of a namespace, until the run ends. */
export async function injectSidecar(
  run: Run,
  namespace: string,
): Promise<void> {
  const address = await addressAmongNodes(run);
  const {
    code,
    stdout: pem,
    stderr,
  } = await shell('openssl', [
    ...['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-keyout', '-'],
    ...['-subj', '/CN=sidecar', '-addext', `subjectAltName=IP:${address}`],
  ]);
  if (code !== 0) throw new Error(stderr);
  const [key, cert] = pem.split(/(?=-----BEGIN CERTIFICATE)/);
  const patch = btoa(
    JSON.stringify([{ op: 'add', path: '/spec/containers/-', value: SIDECAR }]),
  );
  const server = createServer({ key, cert }, async (incoming, outgoing) => {
    try {
      const { request, ...review } = (await json(incoming)) as any;
      const hasSidecar = request.object.spec.containers.some(
        (it: { name: string }) => it.name === SIDECAR.name,
      );
      const response = {
        uid: request.uid,
        allowed: true,
        ...(!hasSidecar && { patchType: 'JSONPatch', patch }),
      };
      outgoing
        .writeHead(200, {
          'content-type': 'application/json',
          connection: 'close',
        })
        .end(JSON.stringify({ ...review, response }));
    } catch {
      outgoing.writeHead(400).end();
    }
  });
  await once(server.listen(0, address).unref(), 'listening');
  const { port } = server.address() as AddressInfo;
  const webhook = {
    name: 'sidecar.example.com',
    clientConfig: { url: `https://${address}:${port}`, caBundle: btoa(cert) },
    namespaceSelector: {
      matchLabels: { 'kubernetes.io/metadata.name': namespace },
    },
    rules: [
      {
        apiGroups: [''],
        apiVersions: ['v1'],
        resources: ['pods'],
        operations: ['CREATE'],
      },
    ],
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
  };
  await run.kubectl.apply(
    manifest([
      {
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: 'MutatingWebhookConfiguration',
        metadata: { name: namespace },
        webhooks: [webhook],
      },
    ]),
  );
}
