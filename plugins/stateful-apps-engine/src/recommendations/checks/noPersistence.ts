import { DataDirectory, majorityOf } from '../../common';
import { evidence } from '../../status/evidence';
import { restartsAfterExit } from '../../status/identityState';
import { adviseRecreation } from '../../status/source/adviseRecreation';
import { coveringMount, hiddenMount } from '../../status/volumes/dataLocation';
import { isDataInferred } from '../../status/volumes/volumeViews';
import {
  AdviceCase,
  AdviceCheck,
  AdviceFinding,
  PatchPlan,
} from '../AdviceCheck';
import {
  replacePodsCommand,
  voterCheckCommands,
} from '../consul/rollingRestart';
import { formatServerCount } from '../consul/serverCount';
import { findEphemeralData, findHostPathData } from './ephemeralData';

/** Volume sources that are deleted with the pod. */
const EPHEMERAL_SOURCES = new Set(['emptyDir', 'ephemeral', 'csi', 'gitRepo']);

const SIZE = '1Gi';

/** A name that no volume or PVC template uses. */
function freeName({ set }: AdviceCase): string {
  const taken = new Set(
    [...set.templateVolumes, ...set.claimTemplates].map(({ name }) => name),
  );
  let name = 'data';
  for (let index = 1; taken.has(name); index += 1) name = `data-${index}`;
  return name;
}

/** Adds a PVC template, which replaces the ephemeral volume if there is one. */
function patchOf(
  subject: AdviceCase,
  data: { container: string; path: string },
  volume: string | undefined,
): PatchPlan {
  const { object } = subject;
  const name = volume ?? freeName(subject);
  const template = {
    metadata: { name },
    spec: {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: SIZE } },
    },
  };
  const pod = volume
    ? { volumes: [{ name, $patch: 'delete' }] }
    : {
        containers: [
          {
            name: data.container,
            volumeMounts: [{ mountPath: data.path, name }],
          },
        ],
      };
  return {
    type: 'strategic',
    object,
    body: () => ({
      spec: { volumeClaimTemplates: [template], template: { spec: pod } },
    }),
    remakes: true,
  };
}

/**
 * A strategic patch replaces the whole list of PVC templates. Appending one
 * needs a JSON patch, and the indexes of the mounts are not known.
 */
function hasOtherClaims({ set }: AdviceCase): boolean {
  return set.claimTemplates.length > 0;
}

function consulRisk(servers: number, restartLoses: boolean): string {
  const enough = majorityOf(servers);
  const each = restartLoses
    ? 'A container restart, or the loss of a pod or its node,'
    : 'A container restart keeps the data. The loss of a pod or its node';
  if (servers === 1) return `${each} loses all data.`;
  const many = servers - enough + 1;
  return `${each} empties one server, which then resyncs from the others. Emptying ${formatServerCount(many)} at once loses quorum, and ${
    restartLoses ? 'restarting a surviving server' : 'deleting a surviving pod'
  } loses its data too. Losing all ${servers} loses all data, and an empty cluster forms.`;
}

/** The parts of the remedy that depend on the kind of app. */
function describeStorage({ kind, voters }: AdviceCase) {
  if (kind !== 'consul') {
    return {
      save: 'the files',
      back: 'is ready',
      then: 'Each new pod starts empty: restore its files.',
    };
  }
  return {
    save: 'a snapshot',
    back: 'is a voter again',
    then:
      voters > 1
        ? 'Each new pod starts empty and resyncs from the others.'
        : 'The new pod starts empty: restore the snapshot.',
  };
}

function remedyOf(subject: AdviceCase): string {
  const { save, back, then } = describeStorage(subject);
  const { sentence, isLeftToOperator } = adviseRecreation(
    subject.context,
    [
      'volumeClaimTemplates is immutable, so the StatefulSet is recreated while its pods keep running.',
      'Until every pod has a PVC, a lost pod may not be recreated.',
      `So delete the pods right away, one at a time, lowest ordinal first, and wait until each ${back}.`,
      then,
    ].join(' '),
  );
  return [
    ...(subject.kind === 'consul' && subject.voters >= 3 && !isLeftToOperator
      ? [
          'Select Move Consul onto PVCs, which needs no downtime. To do that manually:',
        ]
      : []),
    ...(subject.kind === 'consul' && subject.voters > 1
      ? ['Begin only when all servers are voters.']
      : []),
    `Save ${save} first.`,
    'Give each replica a PVC with a suitable size and StorageClass.',
    sentence,
  ].join(' ');
}

function finding(
  subject: AdviceCase,
  data: { container: string; path: string },
  volume: { name: string; source: string } | undefined,
): AdviceFinding {
  const { set, kind, name, voters } = subject;
  const isConsul = kind === 'consul';
  const crashLoses = subject.context.inputs.pods.some(pod =>
    pod.containers.some(
      it => it.name === data.container && !restartsAfterExit(it),
    ),
  );
  const patch = hasOtherClaims(subject)
    ? undefined
    : patchOf(subject, data, volume?.name);
  return {
    severity: isConsul ? 'high' : 'medium',
    sentence: volume
      ? `${data.path} is on an ephemeral volume (${volume.source}), which is deleted with the pod.`
      : `${data.path} is not on a volume, so it is lost with the container.`,
    risk: isConsul
      ? consulRisk(voters, volume === undefined || crashLoses)
      : `${
          crashLoses
            ? 'A crash, or the loss of a pod or its node,'
            : 'A container restart keeps the files. The loss of a pod or its node'
        } loses the files that the replica serves.`,
    remedy: remedyOf(subject),
    evidence: [
      evidence(
        name,
        volume
          ? `spec.template.spec.volumes['${volume.name}']`
          : `spec.template.spec.containers['${data.container}'].volumeMounts`,
        volume?.source ?? `nothing at ${data.path}`,
      ),
      evidence(
        name,
        'spec.volumeClaimTemplates',
        set.claimTemplates.map(each => each.name).join(', ') || 'none',
      ),
    ],
    ...(patch && {
      patch,
      preconditions: voterCheckCommands(subject, data.path),
      commands: [replacePodsCommand(subject)],
    }),
  };
}

/** Data that misses a volume which exists. There is no patch: the restart that applies one loses the data. */
function bypassesVolume(
  { set, name, voters }: AdviceCase,
  data: DataDirectory,
): AdviceFinding | undefined {
  const found = (
    sentence: string,
    fix: string,
    field: string,
    value: string,
  ) => ({
    severity: 'high' as const,
    sentence,
    risk: consulRisk(voters, true),
    remedy: `Save a snapshot first, because the change restarts the servers empty. ${fix} Then restore the snapshot.`,
    evidence: [evidence(name, field, value)],
  });
  if (data.inMemory) {
    return found(
      'Consul runs in dev mode: all data is in memory, and no volume is used.',
      `Run "agent -server" with -bootstrap-expect instead of -dev, which is the image's default, and keep ${data.path} on a PVC.`,
      'dev mode',
      'enabled',
    );
  }
  const mounts = `spec.template.spec.containers['${data.container}'].volumeMounts`;
  const hidden = hiddenMount(set.templateMounts, data);
  if (hidden && data.imageVolume?.isCertain) {
    return found(
      `${data.path} is not on volume ${hidden.volume}: the image declares ${data.imageVolume.path} as a VOLUME, which hides that part of the mount at ${hidden.mountPath}.`,
      `Mount the volume at ${data.imageVolume.path}.`,
      mounts,
      `${hidden.volume} at ${hidden.mountPath}`,
    );
  }
  const mount = coveringMount(set.templateMounts, data);
  if (mount?.subPathPer !== 'pod') return undefined;
  return {
    ...found(
      `Each new pod gets an empty ${data.path}, because subPathExpr ${mount.subPath} differs in every pod.`,
      'Remove subPathExpr, or use the name of the pod in it.',
      mounts,
      `subPathExpr ${mount.subPath}`,
    ),
    risk: consulRisk(voters, false),
  };
}

/**
 * The data does not survive the pod.
 * Source: hashicorp/consul `Dockerfile`, `agent/consul/server_serf.go`.
 */
export const noPersistence: AdviceCheck = {
  reason: 'NoPersistence',
  check(subject) {
    const { set, kind } = subject;
    if (kind === 'other' || (set.workload?.dataVolumes && isDataInferred(set)))
      return findEphemeralData(subject) ?? findHostPathData(subject);
    const { data } = set.app;
    if (!data) {
      return { notChecked: 'The data directory is unknown.' };
    }
    const bypass = kind === 'consul' && bypassesVolume(subject, data);
    if (bypass) return bypass;
    const mount = coveringMount(set.templateMounts, data);
    if (mount && hiddenMount(set.templateMounts, data)) {
      return {
        notChecked: `Unknown whether the image declares ${data.path} as a VOLUME, which would hide the volume at ${mount.mountPath}.`,
      };
    }
    if (!mount) {
      // The pages of a web server without a volume are part of its image.
      return kind === 'web' ? undefined : finding(subject, data, undefined);
    }
    const { volume: name } = mount;
    if (set.claimTemplates.some(each => each.name === name))
      return findHostPathData(subject);
    const volume = set.templateVolumes.find(each => each.name === name);
    if (!volume || !EPHEMERAL_SOURCES.has(volume.source))
      return findHostPathData(subject);
    // An init container recreates the pages in every pod.
    if (kind === 'web' && set.initVolumes?.includes(name)) return undefined;
    return finding(subject, data, volume);
  },
};
