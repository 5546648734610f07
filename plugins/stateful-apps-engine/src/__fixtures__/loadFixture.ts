import { AppInputs } from '../common';
import { FixtureName } from './FixtureName';
import { manyIdentities } from './manyIdentities';
import { readInputs } from './readInputs';
import { RECORDED } from './RECORDED';
import { withFreshness } from './withFreshness';

const FORBIDDEN = ['persistentvolumeclaims', 'persistentvolumes'] as const;

function rbacNoClaims(): AppInputs {
  const inputs = readInputs('consul-persistent-healthy');
  const changes = FORBIDDEN.map(resource => ({
    resource,
    state: 'forbidden' as const,
    since: inputs.now,
    message: `Permission denied: cannot list ${resource}. Grant the read role.`,
    missingVerb: 'list' as const,
  }));
  return {
    ...withFreshness(inputs, changes),
    claims: [],
    persistentVolumes: [],
  };
}

/**
 * A repair excluded the third server, and it has returned with its old data.
 */
function excludedReturned(): AppInputs {
  const inputs = readInputs('consul-healthy');
  const { uid } = inputs.pods.find(({ ordinal }) => ordinal === 2)!;
  const probe = inputs.probes.get(uid);
  const nodeId = probe?.kind === 'consul' ? probe.nodeId : undefined;
  return { ...inputs, leftOut: [nodeId!] };
}

/** The third server responds to the other servers, but not to probes. */
function oneSilent(): AppInputs {
  const inputs = readInputs('consul-healthy');
  const { uid, name } = inputs.pods.find(({ ordinal }) => ordinal === 2)!;
  const probes = new Map(inputs.probes).set(uid, {
    kind: 'consul',
    podUid: uid,
    at: inputs.now,
    errors: [
      {
        kind: 'timeout',
        endpoint: 'GET /v1/status/leader',
        message: `Cannot reach ${name}: The API server did not respond within 3 s.`,
      },
    ],
  });
  return { ...inputs, probes };
}

/** The leader had left Raft and was then recovered alone with peers.json. */
function outdatedDataLead(): AppInputs {
  const inputs = readInputs('consul-recreated-empty');
  const raft = inputs.raft!;
  const outdated = raft.highest.nodeId;
  return { ...inputs, raft: { ...raft, lost: { ...raft.lost!, outdated } } };
}

function staleWatch(): AppInputs {
  const inputs = readInputs('consul-persistent-healthy');
  const since = new Date(Date.parse(inputs.now) - 40_000).toISOString();
  return withFreshness(inputs, [
    {
      resource: 'pods',
      state: 'stale',
      since,
      message: 'The watch is lost and is reconnecting.',
    },
  ]);
}

function probingOff(): AppInputs {
  return {
    ...readInputs('consul-persistent-healthy'),
    probes: new Map(),
    probingOff:
      'Permission denied: cannot get pods/proxy. Bind the probe role.',
  };
}

function notReadyForLong(): AppInputs {
  const inputs = readInputs('not-ready');
  const later = Date.parse(inputs.now) + 15 * 60_000;
  return { ...inputs, now: new Date(later).toISOString() };
}

function stillLoading(): AppInputs {
  const inputs = readInputs('consul-persistent-healthy');
  return withFreshness(inputs, [
    { resource: 'nodes', state: 'loading', since: inputs.now },
  ]);
}

const DERIVED: Record<
  Exclude<FixtureName, keyof typeof RECORDED>,
  () => AppInputs
> = {
  'consul-excluded-returned': excludedReturned,
  'consul-one-silent': oneSilent,
  'consul-outdated-data-lead': outdatedDataLead,
  'not-ready-for-long': notReadyForLong,
  'probing-off': probingOff,
  'rbac-no-claims': rbacNoClaims,
  'slow-api-server': () => ({
    ...readInputs('consul-persistent-healthy'),
    apiServerSpeed: 'too-slow',
  }),
  'stale-watch': staleWatch,
  'still-loading': stillLoading,
  'twenty-identities': () => manyIdentities(20),
};

function isRecorded(name: FixtureName): name is keyof typeof RECORDED {
  return Object.prototype.hasOwnProperty.call(RECORDED, name);
}

/**
 * The inputs of a fixture, for tests and the dev app. Each call returns a new
 * copy.
 *
 * @public
 */
export function loadFixture(name: FixtureName): AppInputs {
  return isRecorded(name)
    ? readInputs(name)
    : DERIVED[name as keyof typeof DERIVED]();
}
