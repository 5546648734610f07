import { PreflightFinding } from '../../model';
import { checkImageReference } from '../input/checkPodSettings';
import { imagesOf } from '../manifests';
import { PreflightFacts } from './PreflightFacts';

const check = 'image';

/** Whether each start of a pod may bring another version. */
function isFloating(image: string): boolean {
  const name = image.slice(image.lastIndexOf('/') + 1);
  return !image.includes('@') && (!name.includes(':') || /:latest$/.test(name));
}

/** @internal */
export function imageFindings({ request }: PreflightFacts): PreflightFinding[] {
  return imagesOf(request.options).map(({ image }) => {
    const problem = checkImageReference(image);
    if (problem) {
      return {
        check,
        level: 'refusal',
        sentence: problem,
        next: 'Correct the name of the image.',
      };
    }
    return isFloating(image)
      ? {
          check,
          level: 'warning',
          sentence: `The image ${image} is whatever is newest when a pod starts: identities may come to run different versions.`,
          next: 'Name a version or a digest.',
        }
      : {
          check,
          level: 'pass',
          sentence: `The image ${image} is well-formed; whether it exists shows when a node pulls it.`,
        };
  });
}
