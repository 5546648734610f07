import { InputError } from '@backstage/errors';
import { ANNOTATION_DEFAULTS } from '../annotations';
import { parseQuantity } from '../kubernetes/parseQuantity';
import { asRecord } from '../lib/json';
import { AppOptions, CreateAppRequest, ResourceOptions } from '../model';
import { fill } from './addedMetadata';
import { AppDefaults, defaultsSchema } from './input/defaultsSchema';
import { parseWith } from './input/parse';
import { AppManifests, SetObject, setOf } from './manifests';
import { resolvePodOptions } from './podOptions';

/** Small enough for most LimitRanges. A pod without requests is evicted first, and a quota rejects it. */
const REQUESTS = {
  consul: { cpu: '50m', memory: '64Mi' },
  nginx: { cpu: '10m', memory: '16Mi' },
};

/**
 * The defaults of a new app.
 *
 * @param config - The value of `statefulApps.create.defaults`.
 * @throws InputError that names the setting.
 */
export function defaultsFor(options: AppOptions, config: unknown): AppDefaults {
  const { consul, nginx, ...general } = asRecord(config) ?? {};
  const { kind } = options;
  const isCourse = kind === 'consul' && options.preset === 'course';
  try {
    const defaults = parseWith<AppDefaults>(defaultsSchema, {
      ...general,
      ...asRecord({ consul, nginx }[kind]),
    });
    const resources = mergeResources(
      isCourse ? {} : { requests: REQUESTS[kind] },
      defaults.resources ?? {},
    );
    return {
      ...defaults,
      ...(Object.keys(resources).length > 0 && { resources }),
    };
  } catch (error) {
    throw new InputError(
      `Ask your Backstage administrator to correct statefulApps.create.defaults. ${(error as Error).message}`,
    );
  }
}

/** The defaults that an existing app was created with. */
export function recordedDefaults({ metadata }: SetObject): AppDefaults {
  try {
    return defaultsSchema.parse(
      JSON.parse(metadata.annotations?.[ANNOTATION_DEFAULTS] ?? '{}'),
    );
  } catch {
    throw new InputError(
      `The annotation ${ANNOTATION_DEFAULTS} of StatefulSet ${metadata.name} is invalid. Correct or remove it.`,
    );
  }
}

export function recordDefaults(
  manifests: AppManifests,
  defaults: AppDefaults,
): AppManifests {
  if (Object.keys(defaults).length > 0)
    fill(setOf(manifests).metadata, {
      annotations: {
        [ANNOTATION_DEFAULTS]: JSON.stringify(defaultsSchema.parse(defaults)),
      },
    });
  return manifests;
}

/** A default never contradicts what was asked for. A limit alone is also the request, as in Kubernetes. */
function mergeResources(
  usual: ResourceOptions,
  asked: ResourceOptions,
): ResourceOptions {
  const merged: ResourceOptions = {};
  for (const name of ['cpu', 'memory'] as const) {
    const request =
      asked.requests?.[name] ??
      (asked.limits?.[name] ? undefined : usual.requests?.[name]);
    const isTooLow =
      (parseQuantity(request) ?? 0) >
      (parseQuantity(usual.limits?.[name]) ?? Infinity);
    const limit =
      asked.limits?.[name] ?? (isTooLow ? request : usual.limits?.[name]);
    if (request) merged.requests = { ...merged.requests, [name]: request };
    if (limit) merged.limits = { ...merged.limits, [name]: limit };
  }
  return merged;
}

function mergeMaps(usual: unknown, asked: unknown): any {
  const [a, b] = [asRecord(usual), asRecord(asked)];
  return a && b
    ? Object.fromEntries(
        Object.keys({ ...a, ...b }).map(key => [
          key,
          mergeMaps(a[key], b[key]),
        ]),
      )
    : (asked ?? usual);
}

/** Completes a request. Maps and tolerations are merged by key, and the request's values win. */
export function withDefaults(
  request: CreateAppRequest,
  defaults: AppDefaults,
): CreateAppRequest {
  const { options } = request;
  const { tolerations: asked = [] } = options;
  const tolerations = [
    ...(defaults.tolerations ?? []).filter(it =>
      asked.every(({ key }) => key !== it.key),
    ),
    ...asked,
  ];
  return {
    ...request,
    options: {
      ...mergeMaps(
        options.kind === 'consul' ? defaults : resolvePodOptions(defaults),
        options,
      ),
      ...(tolerations.length > 0 && { tolerations }),
      resources: mergeResources(defaults.resources ?? {}, options.resources),
    },
  };
}
