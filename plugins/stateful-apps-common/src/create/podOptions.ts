import { PodOptions } from '../model';
import { fill } from './addedMetadata';
import { AppManifests, KubernetesObject } from './manifests';

export const POD_OPTIONS = [
  'labels',
  'podAnnotations',
  'nodeSelector',
  'tolerations',
  'priorityClassName',
] as const;

/** Annotations of the StatefulSet that tell the keys of these settings from those that others add. */
const KEY_LISTS = {
  labels: 'stateful-apps.io/label-keys',
  podAnnotations: 'stateful-apps.io/pod-annotation-keys',
};

/** The options that have a value, so that an empty one renders like an absent one. */
export function resolvePodOptions(choices: PodOptions): PodOptions {
  return Object.fromEntries(
    POD_OPTIONS.filter(it => Object.keys(choices[it] ?? {}).length > 0).map(
      it => [it, choices[it]],
    ),
  );
}

/** Adds the options to an app's manifests. The app's own labels win. */
export function withPodOptions(
  manifests: AppManifests,
  options: PodOptions,
): AppManifests {
  const {
    labels,
    podAnnotations: annotations,
    ...placement
  } = resolvePodOptions(options);
  for (const secret of manifests.secrets) fill(secret, { labels });
  for (const object of manifests.objects) {
    fill(object.metadata, { labels });
    if (object.kind !== 'StatefulSet') continue;
    const { template, volumeClaimTemplates = [] } = object.spec!;
    fill(template.metadata!, { labels, annotations });
    Object.assign(template.spec!, placement);
    for (const claim of volumeClaimTemplates) fill(claim.metadata!, { labels });
    for (const name of ['labels', 'podAnnotations'] as const) {
      const keys = Object.keys(options[name] ?? {})
        .sort()
        .join();
      if (keys)
        fill(object.metadata, { annotations: { [KEY_LISTS[name]]: keys } });
    }
  }
  return manifests;
}

export function readPodOptions({
  metadata,
  spec,
}: Extract<KubernetesObject, { kind: 'StatefulSet' }>): PodOptions {
  const { template } = spec!;
  const listed = (list: string, all: Record<string, string> = {}) =>
    Object.fromEntries(
      Object.entries(all).filter(([key]) =>
        metadata.annotations?.[list]?.split(',').includes(key),
      ),
    );
  return resolvePodOptions({
    ...(template.spec as PodOptions),
    labels: listed(KEY_LISTS.labels, template.metadata?.labels),
    podAnnotations: listed(
      KEY_LISTS.podAnnotations,
      template.metadata?.annotations,
    ),
  });
}
