import { RootConfigService } from '@backstage/backend-plugin-api';
import {
  AccessView,
  ANNOTATION_ENTITY,
  ANNOTATION_EXPECTED_OWNER,
  AppRef,
  KUBERNETES_ID_ANNOTATION,
  LABEL_ENTITY,
} from '@stateful-apps/backstage-plugin-common';
import {
  appUidOf,
  NamespaceOwners,
  ownersOfNamespace,
  parseNamespaceOwners,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { EntityLinks, Link } from './EntityLinks';
import { KubernetesIds } from './KubernetesIds';

interface App {
  view: { ref: AppRef };
  statefulSet: StatefulSetFacts;
}

/** Even an invalid value counts: deriving an owner would undo the protection that was intended. */
function isExplicit({ annotations, labels }: StatefulSetFacts): boolean {
  return (
    annotations[ANNOTATION_EXPECTED_OWNER] !== undefined ||
    Boolean(annotations[ANNOTATION_ENTITY] || labels[LABEL_ENTITY])
  );
}

/**
 * Finds owners for StatefulSets that name none. The namespace map comes before
 * the label, because anyone can claim a label in a catalog file.
 */
export class DerivedOwners {
  readonly #namespaces: NamespaceOwners[];
  readonly #usesLabel: boolean;

  constructor(
    private readonly options: {
      config: RootConfigService;
      ids: KubernetesIds;
      links: EntityLinks;
    },
  ) {
    const config = options.config.getOptionalConfig('statefulApps.ownership');
    this.#namespaces = parseNamespaceOwners(config?.getOptional('namespaces'));
    this.#usesLabel = config?.getOptionalBoolean('fromKubernetesId') ?? false;
  }

  async load(apps: readonly App[]): Promise<void> {
    const links = apps.flatMap(app => this.#sourceOf(app).link ?? []);
    if (links.length === 0) return;
    await this.options.ids.load(links.flatMap(it => it.kubernetesId ?? []));
    await this.options.links.sync(links);
  }

  /** As of the last `load`. `undefined` if no owner is derived. */
  of(
    app: App,
  ):
    | { owners: string[]; from: AccessView['ownersFrom']; namedIn: string }
    | undefined {
    const { link, mapped = [] } = this.#sourceOf(app);
    const owners = link ? this.options.links.ownersByLabel(link) : mapped;
    if (owners.length === 0) return undefined;
    return link
      ? {
          owners,
          from: 'kubernetes-id',
          namedIn: `spec.owner of each entity with ${link.entityRef}`,
        }
      : {
          owners,
          from: 'namespace',
          namedIn: 'statefulApps.ownership.namespaces',
        };
  }

  /** Why an app's label gives it no owner; `undefined` if the label is not used. */
  whyNone(app: App): string | undefined {
    const { link } = this.#sourceOf(app);
    return link && this.options.links.whyUnowned(link);
  }

  #sourceOf({ view: { ref }, statefulSet }: App): {
    mapped?: string[];
    link?: Link;
  } {
    if (isExplicit(statefulSet)) return {};
    const mapped = ownersOfNamespace(this.#namespaces, ref);
    if (mapped || !this.#usesLabel) return { mapped };
    // Many charts can label only the pods.
    const kubernetesId =
      statefulSet.labels[KUBERNETES_ID_ANNOTATION] ??
      statefulSet.templateLabels[KUBERNETES_ID_ANNOTATION];
    if (!kubernetesId) return {};
    const entityRef = `${KUBERNETES_ID_ANNOTATION}=${kubernetesId}`;
    return {
      link: { ref, setUid: appUidOf(statefulSet), entityRef, kubernetesId },
    };
  }
}
