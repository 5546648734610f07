import {
  checkImageReference,
  DEFAULT_IMAGES,
  imagesOf,
  PreflightFinding,
} from '../../common';
import { statefulSetExists } from './existingObjects';
import { PreflightFacts } from './PreflightFacts';

const check = 'image';

/**
 * Whether the image has no fixed version, so each pod start may pull another.
 */
function isFloating(image: string): boolean {
  const name = image.slice(image.lastIndexOf('/') + 1);
  return !image.includes('@') && (!name.includes(':') || /:latest$/.test(name));
}

/** Whether a new app gets an image that neither its creator nor an administrator chose. */
function getsBuiltInImage(facts: PreflightFacts): boolean {
  return (
    Boolean(facts.request.defaultedImages?.includes('app')) &&
    !facts.hasOwnDefaultImage &&
    !statefulSetExists(facts)
  );
}

export function imageFindings(facts: PreflightFacts): PreflightFinding[] {
  const { request } = facts;
  return imagesOf(request.options).map(({ path, image }) => {
    const problem = checkImageReference(image);
    if (problem) {
      return {
        check,
        level: 'refusal',
        sentence: problem,
        next: 'Correct the image reference.',
      };
    }
    const isGit = path[0] === 'html';
    // No form can change this image, and it serves nothing.
    if (isGit && image === DEFAULT_IMAGES.git) {
      return {
        check,
        level: 'pass',
        sentence: `The pages are cloned with the built-in image ${image}. An administrator can pin a version in \`statefulApps.create.defaultImages.git\`.`,
      };
    }
    if (image === DEFAULT_IMAGES.consul && getsBuiltInImage(facts)) {
      return {
        check,
        level: 'warning',
        sentence: `The built-in image ${image} no longer gets fixes.`,
        next: 'For production, test and use a newer image.',
      };
    }
    const { kind } = request.options;
    if (!isGit && /^[\w.-]+$/.test(image) && !image.includes(kind)) {
      const [repository] = DEFAULT_IMAGES[kind].split(':');
      return {
        check,
        level: 'warning',
        sentence: `${image} is read as the name of an image, in its latest version.`,
        next: `If it is a tag, enter \`${repository}:${image}\`. Otherwise, pin a version.`,
      };
    }
    return isFloating(image)
      ? {
          check,
          level: 'warning',
          sentence: `Image ${image} resolves to the latest version whenever a pod starts, so replicas may run different versions.`,
          next: isGit
            ? 'Pin a version or a digest in `statefulApps.create.defaultImages.git`, or in the input `html.image`.'
            : `Pin a version or a digest, as in \`${DEFAULT_IMAGES[kind]}\`.`,
        }
      : {
          check,
          level: 'pass',
          sentence: `Image ${image} is a valid reference. Whether it exists is known only when a node pulls it.`,
        };
  });
}
