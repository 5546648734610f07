import { loadManifest } from '@stateful-apps/engine/testUtils';
import { detectApp } from '../../kubernetes/detect/detectApp';
import { ConsulOptions } from '../../model';
import { parseConsulInput } from '../input/parse';
import { KubernetesObject } from '../manifests';
import { buildConsulApp } from './buildConsulApp';

const place = { cluster: 'one', namespace: 'course', name: 'consul' };

function build(choices: object) {
  const request = parseConsulInput({ ...place, ...choices });
  const options = request.options as ConsulOptions;
  return buildConsulApp({ ...request, options });
}

type Kind = KubernetesObject['kind'];

function find<K extends Kind>(
  objects: KubernetesObject[],
  kind: K,
  name = 'consul',
) {
  return objects.find(
    (each): each is Extract<KubernetesObject, { kind: K }> =>
      each.kind === kind && each.metadata.name === name,
  )!;
}

function setOf(choices: object) {
  const { spec } = find(build(choices).objects, 'StatefulSet');
  const template = spec!.template;
  return {
    set: spec!,
    template,
    pod: template.spec!,
    container: template.spec!.containers[0],
  };
}

function settingsOf(choices: object) {
  const app = detectApp(setOf(choices).template);
  return {
    ...app,
    settings: Object.fromEntries(
      app.settings.map(({ name, value, source }) => [
        name,
        `${value} (${source})`,
      ]),
    ),
  };
}

const course = loadManifest('course-2').find(
  ({ kind }) => kind === 'StatefulSet',
)!.spec.template;

describe('the preset `course`', () => {
  const { set, template, pod, container } = setOf({ preset: 'course' });
  const [seed] = course.spec.containers;

  it('matches the course’s StatefulSet', () => {
    expect(set.replicas).toBe(3);
    expect(set.serviceName).toBe('consul');
    expect(set.selector).toEqual({ matchLabels: { app: 'consul' } });
    expect(set.podManagementPolicy).toBe('OrderedReady');
    expect(set.volumeClaimTemplates).toBeUndefined();
  });

  it('starts Consul with the course’s arguments, and advertises the pod IP', () => {
    expect(container.args).toEqual([...seed.args, '-advertise=$(POD_IP)']);
    expect(container.command).toBeUndefined();
    expect(container.env).toMatchObject([
      { name: 'NAMESPACE' },
      {
        name: 'POD_IP',
        valueFrom: { fieldRef: { fieldPath: 'status.podIP' } },
      },
    ]);
    expect(container.name).toBe('consul');
  });

  it('has anti-affinity and a leave hook, and nothing else', () => {
    expect(pod.affinity).toEqual({
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          {
            labelSelector: { matchLabels: { app: 'consul' } },
            topologyKey: 'kubernetes.io/hostname',
          },
        ],
      },
    });
    expect(pod.terminationGracePeriodSeconds).toBe(10);
    expect(container.lifecycle).toEqual({
      preStop: { exec: { command: ['sh', '-c', 'consul leave'] } },
    });
    expect(pod.volumes).toBeUndefined();
    expect(container.volumeMounts).toBeUndefined();
    expect(container.readinessProbe).toBeUndefined();
    expect(pod.securityContext).toBeUndefined();
    expect(container.securityContext).toBeUndefined();
    expect(container.resources).toBeUndefined();
  });

  it('has no PodDisruptionBudget and no Secret', () => {
    const { objects, secrets } = build({ preset: 'course' });
    expect(find(objects, 'PodDisruptionBudget')).toBeUndefined();
    expect(secrets).toEqual([]);
  });

  it('is detected as the course’s own manifest is', () => {
    const read = (from: unknown) => {
      const { kind, endpoint, data, bootstrapExpect, settings } =
        detectApp(from);
      const values = settings.map(({ name, value }) => [name, value]);
      return { kind, endpoint, data, bootstrapExpect, values };
    };
    expect(read(template)).toEqual(read(course));
  });
});

describe('the preset `recommended`', () => {
  it('starts pods in parallel, on PVCs, and publishes unready addresses', () => {
    const { set, pod, container } = setOf({});
    expect(set.podManagementPolicy).toBe('Parallel');
    expect(set.volumeClaimTemplates).toMatchObject([
      {
        metadata: { name: 'data', labels: { app: 'consul' } },
        spec: {
          accessModes: ['ReadWriteOnce'],
          resources: { requests: { storage: '1Gi' } },
        },
      },
    ]);
    expect(set.volumeClaimTemplates![0].spec).not.toHaveProperty(
      'storageClassName',
    );
    expect(container.volumeMounts).toContainEqual({
      name: 'data',
      mountPath: '/consul/data',
    });
    expect(pod.terminationGracePeriodSeconds).toBe(30);
    const { objects } = build({});
    expect(find(objects, 'Service').spec).toMatchObject({
      clusterIP: 'None',
      publishNotReadyAddresses: true,
    });
    expect(find(objects, 'PodDisruptionBudget').spec).toEqual({
      maxUnavailable: 1,
      selector: { matchLabels: { app: 'consul' } },
    });
  });

  it('has a readiness probe that needs no leader', () => {
    expect(setOf({}).container.readinessProbe!.httpGet).toEqual({
      path: '/v1/status/leader',
      port: 'https',
      scheme: 'HTTPS',
    });
    expect(setOf({ tls: true }).container.readinessProbe!.httpGet).toEqual({
      path: '/v1/status/leader',
      port: 'https',
      scheme: 'HTTPS',
    });
  });

  it('runs as the image’s user, whose group reads the Secrets', () => {
    const { pod, container } = setOf({ tls: true, acls: true });
    expect(pod.securityContext).toMatchObject({
      runAsNonRoot: true,
      runAsUser: 100,
      runAsGroup: 1000,
      fsGroup: 1000,
    });
    expect(container.env).toContainEqual({
      name: 'CONSUL_DISABLE_PERM_MGMT',
      value: 'true',
    });
    const secrets = pod.volumes!.flatMap(({ secret }) => secret ?? []);
    expect(secrets).toEqual([
      { secretName: 'consul-gossip', defaultMode: 0o440 },
      { secretName: 'consul-tls', defaultMode: 0o440 },
      { secretName: 'consul-acl', defaultMode: 0o440 },
    ]);
  });
});

describe('the objects of a Consul cluster', () => {
  it('are written in dependency order', () => {
    const { objects } = build({});
    expect(
      objects.map(({ kind, metadata }) => `${kind}/${metadata.name}`),
    ).toEqual([
      'ServiceAccount/consul',
      'Role/consul',
      'RoleBinding/consul',
      'Service/consul',
      'Service/consul-client',
      'PodDisruptionBudget/consul',
      'StatefulSet/consul',
    ]);
  });

  it('all have the app’s labels', () => {
    const { objects, secrets } = build({ tls: true, acls: true });
    const labels = {
      app: 'consul',
      'app.kubernetes.io/name': 'consul',
      'app.kubernetes.io/instance': 'consul',
      'app.kubernetes.io/managed-by': 'stateful-apps',
    };
    for (const { metadata } of objects) {
      expect(metadata).toMatchObject({ namespace: 'course', labels });
    }
    for (const secret of secrets) {
      expect(secret).toMatchObject({ namespace: 'course', labels });
    }
  });

  it('let servers find each other by label, only in their namespace', () => {
    const { objects } = build({});
    expect(find(objects, 'Role').rules).toEqual([
      { apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] },
    ]);
    expect(find(objects, 'RoleBinding').subjects).toEqual([
      { kind: 'ServiceAccount', name: 'consul', namespace: 'course' },
    ]);
    const { container, pod } = setOf({});
    expect(pod.serviceAccountName).toBe('consul');
    expect(container.args).toContain(
      '-retry-join=provider=k8s label_selector="app=consul" namespace="$(NAMESPACE)"',
    );
  });

  it('expose the API to clients over HTTP, or HTTPS only', () => {
    const portsOf = (choices: object) =>
      find(build(choices).objects, 'Service', 'consul-client').spec!.ports;
    expect(portsOf({ tls: false })).toMatchObject([
      { name: 'http', port: 8500 },
    ]);
    expect(portsOf({ tls: true })).toMatchObject([
      { name: 'https', port: 8501 },
    ]);
    expect(setOf({ tls: true }).container.ports).toMatchObject([
      { name: 'https', containerPort: 8501 },
      { name: 'server-rpc', containerPort: 8300 },
      { name: 'serf-lan-tcp', containerPort: 8301, protocol: 'TCP' },
      { name: 'serf-lan-udp', containerPort: 8301, protocol: 'UDP' },
    ]);
  });

  it('link to the entity, if there is one', () => {
    const { objects } = build({
      entityRef: 'Component:Default/Web',
      entity: { owner: 'group:default/guests' },
    });
    expect(find(objects, 'StatefulSet').metadata).toMatchObject({
      labels: {
        'backstage.io/kubernetes-id': 'Web',
        'stateful-apps.io/entity': 'component.default.web',
      },
      annotations: {
        'stateful-apps.io/entity': 'component:default/web',
        'stateful-apps.io/catalog-info': '{"owner":"group:default/guests"}',
      },
    });
    expect(find(build({}).objects, 'StatefulSet').metadata).not.toHaveProperty(
      'annotations',
    );
  });

  it('have no label that exceeds the length limit', () => {
    const name = `e${'x'.repeat(61)}e`;
    const { metadata } = find(
      build({ entityRef: `component:default/${name}` }).objects,
      'StatefulSet',
    );
    expect(metadata.annotations).toEqual({
      'stateful-apps.io/entity': `component:default/${name}`,
    });
    for (const value of Object.values(metadata.labels!)) {
      expect(value.length).toBeLessThanOrEqual(63);
    }
  });
});

describe('the options of Consul', () => {
  it.each([
    ['preferred', 'preferredDuringSchedulingIgnoredDuringExecution'],
    ['required', 'requiredDuringSchedulingIgnoredDuringExecution'],
  ])('set %s anti-affinity', (type, field) => {
    const { pod } = setOf({
      antiAffinity: { type, topologyKey: 'topology.kubernetes.io/zone' },
    });
    const json = JSON.stringify(pod.affinity);
    expect(Object.keys(pod.affinity!.podAntiAffinity!)).toEqual([field]);
    expect(json).toContain('"topologyKey":"topology.kubernetes.io/zone"');
    expect(json).toContain('"matchLabels":{"app":"consul"}');
  });

  it('can disable anti-affinity and the leave hook', () => {
    const { pod, container } = setOf({
      antiAffinity: { type: 'off' },
      leave: { enabled: false, gracePeriodSeconds: 5 },
    });
    expect(pod.affinity).toBeUndefined();
    expect(container.lifecycle).toBeUndefined();
    expect(pod.terminationGracePeriodSeconds).toBe(5);
  });

  it('can store data in an emptyDir, or on a PVC with a chosen StorageClass and size', () => {
    const { set, pod } = setOf({
      persistence: { type: 'emptyDir' },
      gossipEncryption: false,
      tls: false,
      acls: false,
    });
    expect(pod.volumes).toEqual([{ name: 'data', emptyDir: {} }]);
    expect(set.volumeClaimTemplates).toBeUndefined();
    const claim = { type: 'claim', storageClass: 'fast', size: '5Gi' };
    expect(
      setOf({ persistence: claim }).set.volumeClaimTemplates![0].spec,
    ).toMatchObject({
      storageClassName: 'fast',
      resources: { requests: { storage: '5Gi' } },
    });
  });

  it('become settings that detection reads back', () => {
    const app = settingsOf({ servers: 5, tls: true, acls: true });
    expect(app).toMatchObject({
      kind: 'consul',
      endpoint: { container: 'consul', scheme: 'https', port: 8501 },
      data: { container: 'consul', path: '/consul/data' },
      bootstrapExpect: 5,
    });
    expect(app.settings).toMatchObject({
      scheme: 'https (args)',
      'https-port': '8501 (args)',
      acl: 'enabled (args)',
      'config files':
        'not read: /consul/secrets/gossip/gossip.json, /consul/secrets/acl/acl.json (args)',
    });
    const open = settingsOf({ tls: false, acls: false });
    expect(open.settings).not.toHaveProperty('acl');
    expect(open.endpoint).toMatchObject({
      scheme: 'http',
      port: 8500,
    });
  });

  it('let `consul` in the container find its server', () => {
    const env = new Map(
      setOf({ tls: true, acls: true }).container.env!.map(each => [
        each.name,
        each.value,
      ]),
    );
    expect(env.get('CONSUL_HTTP_ADDR')).toBe('https://127.0.0.1:8501');
    expect(env.get('CONSUL_CACERT')).toBe('/consul/secrets/tls/ca.crt');
    expect(env.get('CONSUL_HTTP_TOKEN_FILE')).toBe('/consul/secrets/acl/token');
  });

  it('require Secrets, and mount all except the CA key', () => {
    const { secrets } = build({ tls: true, acls: true });
    expect(secrets.map(({ name, purpose }) => [name, purpose])).toEqual([
      ['consul-gossip', 'gossip-key'],
      ['consul-ca', 'certificate-authority'],
      ['consul-tls', 'server-certificate'],
      ['consul-acl', 'bootstrap-token'],
    ]);
    expect(JSON.stringify(setOf({ tls: true }).pod)).not.toContain('consul-ca');
    expect(secrets[2]).toMatchObject({
      authority: 'consul-ca',
      ipAddresses: ['127.0.0.1'],
      dnsNames: expect.arrayContaining([
        'server.dc1.consul',
        'localhost',
        'consul-client.course.svc',
        '*.consul.course.svc.cluster.local',
      ]),
    });
  });

  it('verify server names internally, and require no client certificate', () => {
    const tls = setOf({ tls: true }).container.args!.find(each =>
      each.startsWith('-hcl=tls'),
    );
    expect(tls).toMatch(
      /internal_rpc \{ verify_incoming = true verify_server_hostname = true \}/,
    );
    expect(tls).toMatch(/https \{ verify_incoming = false \}/);
    expect(tls).toMatch(/verify_outgoing = true/);
  });
});
