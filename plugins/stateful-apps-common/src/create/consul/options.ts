import { InputError } from '@backstage/errors';
import { majorityOf } from '../../lib/majority';
import { ConsulOptions } from '../../model';
import { resolveClaim } from '../buildObjects';
import { DEFAULT_IMAGES } from '../defaultImages';
import { ConsulInput } from '../inputTypes';
import { resolvePodOptions } from '../podOptions';
import { resolvePodSecurity } from '../podSecurity';
import { COURSE_GRACE_SECONDS } from './layout';

const TOPOLOGY_KEY = 'kubernetes.io/hostname';

/** The action's input without cluster, namespace and name. */
export type ConsulChoices = Omit<ConsulInput, 'cluster' | 'namespace' | 'name'>;

/** The defaults that match the course manifest. */
function course() {
  return {
    persistence: { type: 'none' },
    gracePeriodSeconds: COURSE_GRACE_SECONDS,
    gossipEncryption: false,
    tls: false,
    acls: false,
    readinessProbe: false,
    podManagementPolicy: 'OrderedReady',
    publishNotReadyAddresses: false,
    minQuorum: 0,
  } as const;
}

function recommended(servers: number) {
  return {
    persistence: { type: 'claim' },
    gracePeriodSeconds: 30,
    gossipEncryption: true,
    tls: true,
    acls: true,
    readinessProbe: true,
    podManagementPolicy: 'Parallel',
    publishNotReadyAddresses: true,
    minQuorum: majorityOf(servers),
  } as const;
}

/**
 * Fills in omitted options from the preset. Does not validate: see
 * `parseConsulInput`.
 */
export function resolveConsulOptions(choices: ConsulChoices): ConsulOptions {
  const { preset = 'recommended', servers = 3 } = choices;
  const usual = preset === 'course' ? course() : recommended(servers);
  const persistence = choices.persistence ?? usual.persistence;
  const acls = choices.acls ?? usual.acls;
  // Forms send an empty string for a field that was left empty.
  const backupSchedule = choices.backupSchedule?.trim().replace(/\s+/g, ' ');
  return {
    kind: 'consul',
    preset,
    servers,
    image: choices.image || DEFAULT_IMAGES.consul,
    persistence:
      persistence.type === 'claim' ? resolveClaim(persistence) : persistence,
    antiAffinity: {
      type: choices.antiAffinity?.type ?? 'required',
      topologyKey: choices.antiAffinity?.topologyKey ?? TOPOLOGY_KEY,
    },
    leave: {
      enabled: choices.leave?.enabled ?? true,
      gracePeriodSeconds:
        choices.leave?.gracePeriodSeconds ?? usual.gracePeriodSeconds,
    },
    gossipEncryption: choices.gossipEncryption ?? usual.gossipEncryption,
    // Without TLS, tokens would be sent in clear.
    tls: choices.tls ?? (usual.tls || acls),
    acls,
    resources: choices.resources ?? {},
    readinessProbe: choices.readinessProbe ?? usual.readinessProbe,
    podManagementPolicy:
      choices.podManagementPolicy ?? usual.podManagementPolicy,
    publishNotReadyAddresses:
      choices.publishNotReadyAddresses ?? usual.publishNotReadyAddresses,
    minQuorum: choices.minQuorum ?? usual.minQuorum,
    ...(backupSchedule && { backupSchedule }),
    ...(choices.imagePullSecrets?.length && {
      imagePullSecrets: choices.imagePullSecrets,
    }),
    ...(choices.gossipSecret && { gossipSecret: choices.gossipSecret }),
    ...resolvePodOptions(choices),
    ...(choices.datacenter && { datacenter: choices.datacenter }),
    ...(Object.keys(choices.extraConfig ?? {}).length > 0 && {
      extraConfig: choices.extraConfig,
    }),
    ...resolvePodSecurity(choices.podSecurity),
  };
}

/**
 * A render cannot see the deployed app, and enabling TLS or ACLs there would
 * lock out its clients. So a render enables neither by default.
 *
 * @throws InputError that says what a new and an existing app need.
 */
export function requireSecurityChoices(choices: ConsulChoices): void {
  const options = resolveConsulOptions(choices);
  const missing = (['tls', 'acls'] as const).filter(
    name => options[name] && choices[name] === undefined,
  );
  if (missing.length === 0) return;
  throw new InputError(
    `${missing.join(', ')}: required with \`mode: render\`, which cannot see whether the app exists. For a new app, set \`tls: true\` and \`acls: true\`. For an existing app, set the values that it has, which are \`false\` unless you enabled them, and set \`image\` to its image.`,
  );
}
