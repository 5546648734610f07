import {
  AdviceSource,
  ARGO_MANAGER,
  ClaimFacts,
  Evidence,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  projectArgoWrites,
  StatefulSetFacts,
  suggestsArgo,
} from '../../common';
import { evidence } from '../evidence';

const HELM_RELEASE = 'meta.helm.sh/release-name';
const ARGO_TRACKING = 'argocd.argoproj.io/tracking-id';
const ARGO_INSTANCE = 'argocd.argoproj.io/instance';

type Marked = Pick<StatefulSetFacts, 'labels' | 'annotations'>;

/**
 * The markers that tools put on objects they manage. Helm is last, because the
 * other tools can render charts too.
 */
const MARKS: ReadonlyArray<{
  tool: AdviceSource['tool'];
  on: 'labels' | 'annotations';
  key: string;
  name: (value: string, object: Marked) => string;
}> = [
  {
    tool: 'Argo CD',
    on: 'annotations',
    key: ARGO_TRACKING,
    // application:group/kind:namespace/name
    name: value => value.split(':')[0],
  },
  {
    tool: 'Argo CD',
    on: 'annotations',
    key: ARGO_INSTANCE,
    name: value => value,
  },
  { tool: 'Argo CD', on: 'labels', key: ARGO_INSTANCE, name: value => value },
  ...['kustomize', 'helm'].map(kind => ({
    tool: 'Flux' as const,
    on: 'labels' as const,
    key: `${kind}.toolkit.fluxcd.io/name`,
    name: (value: string, { labels }: Marked) => {
      const namespace = labels[`${kind}.toolkit.fluxcd.io/namespace`];
      return namespace ? `${namespace}/${value}` : value;
    },
  })),
  { tool: 'Argo CD', on: 'labels', key: LABEL_INSTANCE, name: value => value },
  {
    tool: 'Helm',
    on: 'annotations',
    key: HELM_RELEASE,
    name: value => value,
  },
];

/**
 * Argo CD's label tracking writes the Application's name into a label that
 * charts and people set too. Unlike them, it leaves the pod template alone,
 * and it renders charts without Helm's release annotations.
 */
function isTrackedByLabel({
  labels,
  templateLabels,
  annotations,
}: StatefulSetFacts): boolean {
  const inTemplate = templateLabels[LABEL_INSTANCE];
  const manager = labels[LABEL_MANAGED_BY];
  if (!labels[LABEL_INSTANCE]) return false;
  if (inTemplate && inTemplate !== labels[LABEL_INSTANCE]) return true;
  if (suggestsArgo(annotations)) return true;
  if (annotations[HELM_RELEASE] || manager === MANAGED_BY) return false;
  return !inTemplate || manager === 'Helm';
}

/** A field manager names no Application. Without the label, the object's name is the best guess. */
function inferredApplication({
  name,
  labels,
}: Pick<StatefulSetFacts, 'name' | 'labels'>): AdviceSource {
  return {
    tool: 'Argo CD',
    name: labels[LABEL_INSTANCE] || name,
    isInferred: true,
  };
}

/**
 * Detects the tool that manages the StatefulSet from its labels, annotations,
 * field managers and owner.
 */
export function findSource(
  set: StatefulSetFacts,
): { source: AdviceSource; evidence: Evidence } | undefined {
  // An operator copies the labels of its custom resource, so the owner comes first.
  if (set.owner) {
    const name = `${set.owner.kind}/${set.owner.name}`;
    return {
      source: { tool: 'Operator', name },
      evidence: evidence(
        `StatefulSet/${set.name}`,
        'metadata.ownerReferences',
        name,
      ),
    };
  }
  for (const { tool, on, key, name } of MARKS) {
    const value = set[on][key];
    const isInferred = key === LABEL_INSTANCE;
    if (isInferred && set.fieldManagers?.argoCd) {
      return {
        source: inferredApplication(set),
        evidence: evidence(
          `StatefulSet/${set.name}`,
          'metadata.managedFields',
          ARGO_MANAGER,
        ),
      };
    }
    if (!value || (isInferred && !isTrackedByLabel(set))) continue;
    return {
      source: {
        tool,
        name: name(value, set),
        ...(isInferred && { isInferred }),
      },
      evidence: evidence(
        `StatefulSet/${set.name}`,
        `metadata.${on}['${key}']`,
        value,
      ),
    };
  }
  return undefined;
}

/** The tool whose marker any object has. Only a StatefulSet shows whether Argo CD set the instance label. */
export function markedSource({
  labels = {},
  annotations = {},
  name = '',
  managedFields,
}: Partial<Marked> & { name?: string; managedFields?: unknown }):
  AdviceSource | undefined {
  const object = { labels, annotations };
  const mark = MARKS.find(
    ({ on, key }) => key !== LABEL_INSTANCE && object[on][key],
  );
  if ((!mark || mark.tool === 'Helm') && projectArgoWrites(managedFields))
    return inferredApplication({ name, labels });
  return (
    mark && {
      tool: mark.tool,
      name: mark.name(object[mark.on][mark.key], object),
    }
  );
}

/**
 * Whether Argo CD may count an object with these labels as part of the
 * StatefulSet's Application, and so prune it once it has no owner. Argo CD leaves
 * no marker on an app that already matches Git, so only another active source,
 * or tracking by annotation, rules that out.
 */
export function mayBeTracked(
  set: StatefulSetFacts,
  labels: Marked['labels'] = {},
): boolean {
  const tool = findSource(set)?.source.tool;
  if (tool === 'Flux' || tool === 'Operator' || set.annotations[ARGO_TRACKING])
    return false;
  const key = set.labels[ARGO_INSTANCE] ? ARGO_INSTANCE : LABEL_INSTANCE;
  return Boolean(labels[key]) && labels[key] === set.labels[key];
}

/** The tool that applies a PVC itself. Labels that the PVC got from its template do not count. */
export function sourceOfClaim(
  set: StatefulSetFacts,
  claim: ClaimFacts,
): AdviceSource | undefined {
  const template = set.claimTemplates.find(it =>
    claim.name.startsWith(`${it.name}-${set.name}-`),
  );
  // An operator also copies the markers of its custom resource.
  if (template && set.owner) return undefined;
  const inherited = template ? { ...template.labels, ...set.matchLabels } : {};
  const labels = Object.fromEntries(
    Object.entries(claim.labels).filter(
      ([key, value]) => inherited[key] !== value,
    ),
  );
  const ofSet = findSource(set)?.source;
  const isTracked = ofSet?.isInferred && labels[LABEL_INSTANCE] === ofSet.name;
  return (
    markedSource({ labels, annotations: claim.ownerAnnotations }) ??
    (isTracked ? ofSet : undefined)
  );
}
