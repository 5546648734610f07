import { evidence } from '../../assess/checks/check';
import { coveringMount, hiddenMount } from '../../assess/volumes/dataLocation';
import { DataDirectory } from '../../model';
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

/** Sources that are made for a pod and go with it. */
const OF_THE_POD = new Set(['emptyDir', 'ephemeral', 'csi', 'gitRepo']);

const SIZE = '1Gi';

/** A name that neither a volume nor a template of a claim has. */
function freeName({ set }: AdviceCase): string {
  const taken = new Set(
    [...set.templateVolumes, ...set.claimTemplates].map(({ name }) => name),
  );
  let name = 'data';
  for (let index = 1; taken.has(name); index += 1) name = `data-${index}`;
  return name;
}

/** Claims in place of nothing, or of the volume that goes with the pod. */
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

/** A strategic patch replaces the list of templates as a whole, so further ones can only be added by place, which needs the places of the mounts. */
function hasOtherClaims({ set }: AdviceCase): boolean {
  return set.claimTemplates.length > 0;
}

function consulRisk(servers: number, restartLoses: boolean): string {
  const enough = Math.floor(servers / 2) + 1;
  const each = restartLoses
    ? 'A restart of the container, the loss of the pod and the loss of its node'
    : 'A restart of the container costs nothing; the loss of the pod and the loss of its node';
  if (servers === 1) return `${each} each lose all data.`;
  const many = servers - enough + 1;
  return `${each} each empty one server, which copies everything from the others again. ${formatServerCount(
    many,
  )} emptied at the same time lose the quorum, and what is left cannot be restarted without losing it. All ${servers} lost, all data are lost, and an empty cluster forms in their place.`;
}

/** The words that depend on what runs there. */
function describeStorage({ kind, voters }: AdviceCase) {
  if (kind !== 'consul') {
    return {
      save: 'the files',
      back: 'is ready',
      then: 'Each new one starts empty: put its files back.',
    };
  }
  return {
    save: 'a snapshot',
    back: 'votes again',
    then:
      voters > 1
        ? 'Each new one starts empty and copies from the others, so that all have to vote before you begin.'
        : 'The new one starts empty: restore the snapshot.',
  };
}

function remedyOf(subject: AdviceCase): string {
  const { save, back, then } = describeStorage(subject);
  return [
    `Save ${save} first.`,
    'Give each identity a claim, with a size and a storage class that fit.',
    'Kubernetes does not change volumeClaimTemplates of a StatefulSet that exists, so the set is made anew while its pods stay.',
    'These have no claim, and until all have one, a pod that is lost may not come back.',
    `So delete them at once, one by one, the lowest ordinal first, each when the one before ${back}.`,
    then,
  ].join(' ');
}

function finding(
  subject: AdviceCase,
  data: { container: string; path: string },
  volume: { name: string; source: string } | undefined,
): AdviceFinding {
  const { set, kind, name, voters } = subject;
  const isConsul = kind === 'consul';
  const patch = hasOtherClaims(subject)
    ? undefined
    : patchOf(subject, data, volume?.name);
  return {
    severity: isConsul ? 'high' : 'medium',
    sentence: volume
      ? `${data.path} lies on a volume of source ${volume.source}, which goes with the pod.`
      : `${data.path} lies on no volume: it is part of the container and goes with it.`,
    risk: isConsul
      ? consulRisk(voters, volume === undefined)
      : 'A restart of the container costs nothing; the loss of the pod and the loss of its node each lose what the identity serves.',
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

/** Data that do not outlive the pod. @internal */
export const noPersistence: AdviceCheck = {
  reason: 'NoPersistence',
  check(subject) {
    const { set, kind } = subject;
    if (kind === 'other') return undefined;
    const { data } = set.app;
    if (!data) {
      return { notChecked: 'Not known which directory holds the data.' };
    }
    const bypass = kind === 'consul' && bypassesVolume(subject, data);
    if (bypass) return bypass;
    const mount = coveringMount(set.templateMounts, data);
    if (mount && hiddenMount(set.templateMounts, data)) {
      return {
        notChecked: `Not known whether the image declares ${data.path} as a VOLUME, which would hide the volume at ${mount.mountPath}.`,
      };
    }
    if (!mount) {
      // The pages of a web server without a volume are part of its image.
      return kind === 'web' ? undefined : finding(subject, data, undefined);
    }
    const { volume: name } = mount;
    if (set.claimTemplates.some(each => each.name === name)) return undefined;
    const volume = set.templateVolumes.find(each => each.name === name);
    if (!volume || !OF_THE_POD.has(volume.source)) return undefined;
    // An init container makes them again with every pod.
    if (kind === 'web' && set.initVolumes?.includes(name)) return undefined;
    return finding(subject, data, volume);
  },
};
