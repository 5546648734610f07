import { resolveImage } from '../members/consul/versionStep';
import { CreateAppRequest } from '../model';

/**
 * The built-in images. Consul's is the newest release that the project has run.
 * It names the patch, because nodes can cache different patches of a shorter tag.
 */
export const DEFAULT_IMAGES = {
  consul: 'hashicorp/consul:1.22.5',
  nginx: 'nginx:stable',
  git: 'alpine/git:latest',
};

/** @internal */
export type DefaultImages = Partial<typeof DEFAULT_IMAGES>;

/** Reads `statefulApps.create.defaultImages`. @internal */
export function readDefaultImages(config: {
  getOptionalString(key: string): string | undefined;
}): DefaultImages {
  return Object.fromEntries(
    Object.keys(DEFAULT_IMAGES).flatMap(name => {
      const image = config
        .getOptionalString(`statefulApps.create.defaultImages.${name}`)
        ?.trim();
      return image ? [[name, image]] : [];
    }),
  );
}

/** Replaces the images that the caller did not choose, and completes a bare version. @internal */
export function withDefaultImages(
  request: CreateAppRequest,
  images: DefaultImages = {},
): CreateAppRequest {
  const pick = (name: keyof DefaultImages, image: string) => {
    const isDefaulted = request.defaultedImages?.includes(
      name === 'git' ? name : 'app',
    );
    const usual = images[name] ?? DEFAULT_IMAGES[name];
    // A program may have set an image after it parsed the input.
    return isDefaulted && image === DEFAULT_IMAGES[name]
      ? usual
      : resolveImage(image, usual);
  };
  const options = { ...request.options };
  options.image = pick(options.kind, options.image);
  if (options.kind === 'nginx' && options.html.source === 'git') {
    options.html = { ...options.html, image: pick('git', options.html.image) };
  }
  return { ...request, options };
}
