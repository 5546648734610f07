import {
  buildApp,
  PreflightFinding,
} from '@stateful-apps/backstage-plugin-common';
import { PreflightFacts } from '@stateful-apps/engine/create';

interface PodSpec {
  containers?: Array<{ image?: string }>;
  initContainers?: Array<{ image?: string }>;
}

/**
 * Whether an image matches an entry of `statefulApps.create.allowedImages`.
 * Only a final `/*` matches `/`. Otherwise `nginx*` would allow the registry
 * `nginx.example.com`.
 */
export function matchesImage(pattern: string, image: string): boolean {
  if (pattern === '*') return true;
  const isPrefix = pattern.endsWith('/*');
  const source = (isPrefix ? pattern.slice(0, -1) : pattern)
    .split('*')
    .map(part => part.replace(/[^\w]/g, '\\$&'))
    .join('[^/]*');
  return new RegExp(`^${source}${isPrefix ? '' : '$'}`).test(image);
}

/** Refuses each image that is not allowed. An app may keep the images that it already runs. */
export function disallowedImages(
  { request, objects }: PreflightFacts,
  allowed: readonly string[] | undefined,
): PreflightFinding[] {
  if (!allowed) return [];
  const running = objects.flatMap(it =>
    it.state === 'present' ? imagesIn(it.found) : [],
  );
  return [...new Set(buildApp(request).objects.flatMap(imagesIn))]
    .filter(image => !running.includes(image))
    .filter(image => !allowed.some(pattern => matchesImage(pattern, image)))
    .map(image => ({
      check: 'image',
      level: 'refusal',
      sentence: `The image ${image} is not in statefulApps.create.allowedImages.`,
      next: allowed.length
        ? `Use an image that matches one of: ${allowed.join(', ')}.`
        : 'Ask your Backstage administrator to add it.',
    }));
}

function imagesIn(object: unknown): string[] {
  const { spec } = object as { spec?: { template?: { spec?: PodSpec } } };
  const { containers = [], initContainers = [] } = spec?.template?.spec ?? {};
  return [...initContainers, ...containers].flatMap(it => it.image ?? []);
}
