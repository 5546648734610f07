import { majorityOf } from '../../lib/majority';
import { ConsulOptions } from '../../model';
import { resolveClaim } from '../buildObjects';
import { DEFAULT_IMAGES } from '../defaultImages';
import { ConsulInput } from '../input/types';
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
    tls: choices.tls ?? false,
    acls: choices.acls ?? false,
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
