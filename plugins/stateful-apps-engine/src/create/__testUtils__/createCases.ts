import {
  ConsulInput,
  CreateAppRequest,
  EntityDescription,
  NginxInput,
  parseConsulInput,
  parseNginxInput,
  PodOptions,
} from '../../common';
import { pairwise } from './pairwise';

type Varied<T> = Required<{
  [
    K in Exclude<
      keyof T,
      | 'cluster'
      | 'namespace'
      | 'name'
      | 'mode'
      | 'useDefaults'
      | 'protectClaims'
      | 'targetPath'
      | 'entityRef'
      | 'entity'
      | 'expectedOwner'
      | 'backupSchedule'
      | 'podSecurity'
      | 'ifExists'
      | 'imagePullSecrets'
      | keyof PodOptions
      | 'datacenter'
      | 'extraConfig'
      | 'gossipSecret'
    >
  ]: T[K];
}> & { entity: EntityDescription | 'no description' | 'no entity' };

const RESOURCES = [
  {},
  { requests: { cpu: '10m', memory: '32Mi' }, limits: { memory: '256Mi' } },
];

const ENTITIES = [
  'no entity',
  'no description',
  { owner: 'group:default/guests', title: 'Made by a test' },
] as const;

const CLAIMS = [
  { type: 'claim' },
  {
    type: 'claim',
    storageClass: 'standard',
    size: '100Mi',
    accessMode: 'ReadWriteOncePod',
  },
] as const;

const CONSUL = pairwise<Varied<ConsulInput>>({
  preset: ['course', 'recommended'],
  servers: [1, 3, 5],
  image: ['hashicorp/consul:1.22', 'hashicorp/consul:latest'],
  persistence: [{ type: 'none' }, { type: 'emptyDir' }, ...CLAIMS],
  antiAffinity: [
    { type: 'required' },
    { type: 'preferred' },
    { type: 'preferred', topologyKey: 'topology.kubernetes.io/zone' },
    { type: 'off' },
  ],
  leave: [
    { enabled: true, gracePeriodSeconds: 20 },
    { enabled: false, gracePeriodSeconds: 1 },
  ],
  gossipEncryption: [true, false],
  tls: [true, false],
  acls: [true, false],
  resources: RESOURCES,
  readinessProbe: [true, false],
  podManagementPolicy: ['OrderedReady', 'Parallel'],
  publishNotReadyAddresses: [true, false],
  minQuorum: [0, 1],
  entity: ENTITIES,
});

const NGINX = pairwise<Varied<Omit<NginxInput, 'gitLfs' | 'overwritePages'>>>({
  replicas: [1, 2, 3],
  image: ['nginx:stable', 'nginx'],
  html: [
    { source: 'generated' },
    { source: 'inline', pages: { '0': '<h1>Größe & "Zeichen"</h1>' } },
    { source: 'git', repository: 'https://github.com/course/two-sites' },
    {
      source: 'git',
      repository: 'https://github.com/course/two-sites',
      ref: 'main',
      image: 'alpine/git:latest',
    },
  ],
  volume: [{ type: 'emptyDir' }, ...CLAIMS],
  resources: RESOURCES,
  entity: ENTITIES,
});

function entityOf(name: string, entity: Varied<ConsulInput>['entity']) {
  if (entity === 'no entity') return {};
  const entityRef = `component:default/${name}`;
  return entity === 'no description' ? { entityRef } : { entityRef, entity };
}

/**
 * Requests that cover all pairs of options, each with a unique name.
 *
 * @public
 */
export function createCases(place: {
  cluster: string;
  namespace: string;
}): CreateAppRequest[] {
  const consul = CONSUL.map(({ entity, ...choices }, index) => {
    const name = `consul-${index}`;
    return parseConsulInput({
      ...place,
      ...choices,
      name,
      ...entityOf(name, entity),
    });
  });
  const nginx = NGINX.map(({ entity, ...choices }, index) => {
    const name = `nginx-${index}`;
    return parseNginxInput({
      ...place,
      ...choices,
      name,
      ...entityOf(name, entity),
    });
  });
  return [...consul, ...nginx];
}
