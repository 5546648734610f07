import {
  AddedStorage,
  ANNOTATION_ENTITY,
  ANNOTATION_OWNER,
  AppInputs,
  gossipSecret,
  LABEL_GOSSIP_KEY,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  LABEL_NAME,
  MANAGED_BY,
  NOT_PRUNED,
  StatefulSetFacts,
} from '../../../common';
import { locateData } from '../../../status/volumes/dataLocation';
import { OperationCase } from '../../facts/OperationCase';
import { ownMetadata } from '../../steps/objects/ownMetadata';

/** The entrypoint of Consul's image takes ownership of this directory, and of no other. */
const IMAGE_DATA_DIRECTORY = '/consul/data';
/** The group of the image's user. */
const IMAGE_GROUP = 1000;

function pick(from: Readonly<Record<string, string>>, keys: string[]) {
  return Object.fromEntries(
    Object.entries(from).filter(([key]) => keys.includes(key)),
  );
}

/** The PVCs of an app that this plugin created name their app and owner, which decides who may reuse or delete them. */
function ownershipOf(
  set: StatefulSetFacts,
): Pick<AddedStorage, 'labels' | 'annotations'> {
  if (set.labels[LABEL_MANAGED_BY] !== MANAGED_BY) return {};
  const hasGossipKey = set.templateVolumes.some(it => it.name === 'gossip');
  return {
    labels: {
      ...pick(set.labels, [
        'app',
        LABEL_NAME,
        LABEL_INSTANCE,
        LABEL_MANAGED_BY,
      ]),
      ...(hasGossipKey && { [LABEL_GOSSIP_KEY]: gossipSecret(set.name) }),
    },
    annotations: {
      ...pick(set.annotations, [ANNOTATION_ENTITY, ANNOTATION_OWNER]),
      // The instance label would otherwise let Argo CD prune the data.
      ...NOT_PRUNED,
    },
  };
}

/** Kubernetes adds the selector's labels to each PVC, so a template with no others needs none. */
function templateMetadata(
  inputs: AppInputs,
): Pick<AddedStorage, 'labels' | 'annotations'> {
  const { statefulSet: set } = inputs;
  const { labels, annotations } = ownMetadata(inputs, 'added', {
    own: ownershipOf(set),
  });
  return {
    ...(Object.keys(labels).some(key => !(key in set.matchLabels)) && {
      labels,
    }),
    ...(Object.keys(annotations).length > 0 && { annotations }),
  };
}

/** @returns how a PVC gets under Consul's data directory, or why it cannot. */
export function describeStorage(
  { context }: OperationCase,
  claim: Pick<AddedStorage, 'size' | 'storageClass'>,
): AddedStorage | string {
  const { set, slots } = context;
  const { data, volume, mount } = locateData(context, slots[0]);
  if (!data) return 'The data directory is unknown.';
  if (data.inMemory) return 'Consul runs in dev mode, which uses no volume.';
  if (volume?.source === 'persistentVolumeClaim') {
    return `${data.path} is on PVC ${volume.claimName}, which the pod template names directly.`;
  }
  const trim = (path: string) => path.replace(/\/+$/, '');
  const path = trim(data.path);
  if (!path.startsWith('/')) {
    return `The data directory ${data.path} is not an absolute path.`;
  }
  if (mount && trim(mount.mountPath).length > path.length) {
    return `Volume ${mount.volume} is mounted inside ${path}, and would hide the PVC.`;
  }
  // A volume above the data directory holds other files too, so it stays.
  const replaced = mount && trim(mount.mountPath) === path ? mount : undefined;
  if (replaced?.subPathPer) {
    return `subPathExpr ${replaced.subPath} would give a new pod an empty directory on its PVC. Remove it first.`;
  }
  const taken = [...set.templateVolumes, ...set.claimTemplates].map(
    it => it.name,
  );
  let name = 'data';
  for (let index = 1; taken.includes(name); index += 1) {
    name = `data-${index}`;
  }
  // A new volume belongs to root. Admission may add an fsGroup, so the pod decides.
  const { fsGroup, isNonRoot } = slots[0].pod ?? {};
  const needsGroup =
    fsGroup === undefined && (isNonRoot || path !== IMAGE_DATA_DIRECTORY);
  return {
    volume: replaced?.volume ?? name,
    ...claim,
    ...templateMetadata(context.inputs),
    ...(!replaced && { mount: { container: data.container, path } }),
    ...(needsGroup && { fsGroup: IMAGE_GROUP }),
  };
}
