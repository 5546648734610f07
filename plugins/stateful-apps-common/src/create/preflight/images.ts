import { PreflightFinding } from '../../model';
import { checkImageReference } from '../input/checkPodSettings';
import { imagesOf } from '../manifests';
import { PreflightFacts } from './PreflightFacts';

const check = 'image';

/**
 * Whether the image has no fixed version, so each pod start may pull another.
 */
function isFloating(image: string): boolean {
  const name = image.slice(image.lastIndexOf('/') + 1);
  return !image.includes('@') && (!name.includes(':') || /:latest$/.test(name));
}

export function imageFindings({ request }: PreflightFacts): PreflightFinding[] {
  return imagesOf(request.options).map(({ image }) => {
    const problem = checkImageReference(image);
    if (problem) {
      return {
        check,
        level: 'refusal',
        sentence: problem,
        next: 'Correct the image reference.',
      };
    }
    return isFloating(image)
      ? {
          check,
          level: 'warning',
          sentence: `Image ${image} resolves to the latest version whenever a pod starts, so replicas may run different versions.`,
          next: 'Pin a version or a digest.',
        }
      : {
          check,
          level: 'pass',
          sentence: `Image ${image} is a valid reference. Whether it exists is known only when a node pulls it.`,
        };
  });
}
