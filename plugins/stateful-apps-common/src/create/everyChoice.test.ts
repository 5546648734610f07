import { buildApp } from './buildApp';
import { parseConsulInput, parseNginxInput } from './input/parse';
import { ConsulInput, CreateInput, NginxInput } from './inputTypes';

const place = { cluster: 'one', namespace: 'course', name: 'web' };

/** A non-default value for every option except cluster, namespace and name. */
type Choices<T> = Required<
  Omit<T, Exclude<keyof CreateInput, 'resources' | 'entityRef'>>
>;

const CONSUL: Choices<ConsulInput> = {
  entityRef: 'component:default/web',
  preset: 'course',
  servers: 5,
  image: 'hashicorp/consul:latest',
  persistence: { type: 'emptyDir' },
  antiAffinity: { type: 'preferred' },
  leave: { enabled: false },
  gossipEncryption: false,
  tls: false,
  acls: false,
  resources: { limits: { memory: '256Mi' } },
  readinessProbe: false,
  podManagementPolicy: 'OrderedReady',
  publishNotReadyAddresses: false,
  minQuorum: 0,
};

const NGINX: Choices<NginxInput> = {
  entityRef: 'component:default/web',
  replicas: 3,
  image: 'nginx:latest',
  html: { source: 'inline', pages: { '0': '<h1>First</h1>' } },
  volume: { type: 'emptyDir' },
  resources: { limits: { memory: '256Mi' } },
};

describe('every option changes the manifests', () => {
  it.each(Object.entries(CONSUL))('of Consul: %s', (name, value) => {
    const usual = buildApp(parseConsulInput(place));
    expect(buildApp(parseConsulInput({ ...place, [name]: value }))).not.toEqual(
      usual,
    );
  });

  it.each(Object.entries(NGINX))('of nginx: %s', (name, value) => {
    const usual = buildApp(parseNginxInput(place));
    expect(buildApp(parseNginxInput({ ...place, [name]: value }))).not.toEqual(
      usual,
    );
  });
});
