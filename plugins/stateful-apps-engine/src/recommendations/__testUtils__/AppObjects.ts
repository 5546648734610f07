import { jsonPatch, strategicMergePatch } from 'practice-cluster';
import { parse } from 'yaml';
import { loadManifest } from '../../__fixtures__/loadManifest';
import {
  AdvicePatch,
  AppInputs,
  projectObject,
  RESOURCE_NAMES,
  WebProbe,
} from '../../common';

const NAMESPACE = 'course';
const NOW = '2026-11-22T10:00:00Z';

type RawObject = Record<string, any>;

/**
 * The objects of one app's manifest. They can be patched and turned into
 * assessment inputs.
 */
export class AppObjects {
  constructor(readonly objects: readonly RawObject[]) {}

  /** Loads a manifest from the fixtures. */
  static load(name: string): AppObjects {
    return new AppObjects(loadManifest(name));
  }

  /** Returns a modified copy. */
  with(change: (set: RawObject, objects: RawObject[]) => void): AppObjects {
    const objects = structuredClone(this.objects) as RawObject[];
    change(
      objects.find(({ kind }) => kind === 'StatefulSet')!,
      objects,
    );
    return new AppObjects(objects);
  }

  /** Returns the objects after a recommended patch is applied. */
  patched({ type, object, yaml }: AdvicePatch): AppObjects {
    const body = parse(yaml);
    if (type === 'create') return new AppObjects([...this.objects, body]);
    const apply = type === 'json' ? jsonPatch : strategicMergePatch;
    const isTarget = (each: RawObject) =>
      each.kind === object.kind && each.metadata.name === object.name;
    if (!this.objects.some(isTarget)) {
      throw new Error(`There is no ${object.kind} ${object.name} to patch`);
    }
    return new AppObjects(
      this.objects.map(each =>
        isTarget(each) ? (apply(each, body) as RawObject) : each,
      ),
    );
  }

  /** Assessment inputs with every resource readable, and one pod per page. */
  inputs(options: { pages?: Array<Partial<WebProbe>> } = {}): AppInputs {
    const of = (kind: string) =>
      this.objects
        .filter(each => each.kind === kind)
        .map(each => ({
          ...each,
          metadata: {
            namespace: NAMESPACE,
            uid: `${each.kind}-${each.metadata.name}`,
            ...each.metadata,
          },
        }));
    const [statefulSet] = of('StatefulSet').map(each =>
      projectObject('statefulsets', each)!,
    );
    const { pages = [] } = options;
    const pods = pages.map((_, ordinal) =>
      projectObject('pods', {
        metadata: {
          name: `${statefulSet.name}-${ordinal}`,
          namespace: NAMESPACE,
          uid: `pod-${ordinal}`,
        },
        spec: { nodeName: 'node-1' },
        status: { phase: 'Running' },
      })!,
    );
    return {
      ref: { cluster: 'one', namespace: NAMESPACE, name: statefulSet.name },
      now: NOW,
      statefulSet,
      pods,
      claims: [],
      persistentVolumes: [],
      nodes: [],
      storageClasses: [],
      volumeAttachments: [],
      controllerRevisions: [],
      disruptionBudgets: of('PodDisruptionBudget').map(each =>
        projectObject('poddisruptionbudgets', each)!,
      ),
      service: of('Service')
        .map(each => projectObject('services', each)!)
        .find(({ name }) => name === statefulSet.serviceName),
      endpointSlices: [],
      events: [],
      freshness: RESOURCE_NAMES.map(resource => ({
        resource,
        state: 'live',
        since: NOW,
      })),
      probes: new Map(
        pages.map((page, ordinal) => [
          `pod-${ordinal}`,
          {
            kind: 'web',
            podUid: `pod-${ordinal}`,
            at: NOW,
            errors: [],
            ...page,
          },
        ]),
      ),
      usage: [],
      history: [],
      entityRefs: [],
    };
  }
}
