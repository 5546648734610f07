import { ObjectRef, PreflightCheckName, PreflightFinding } from '../../model';
import { asRecord } from '../../raw/asRecord';
import { cleanText } from '../../lib/text';
import { LABEL_INSTANCE, LABEL_MANAGED_BY } from '../marks';
import { nameObject } from './nameObject';

/** Who says that the object is theirs, as far as labels tell. */
function ownerOf(found: unknown): string {
  const metadata = asRecord(asRecord(found)?.metadata);
  const labels = asRecord(metadata?.labels) ?? {};
  const manager = labels[LABEL_MANAGED_BY];
  const instance = labels[LABEL_INSTANCE];
  if (typeof manager !== 'string') return 'and was not created here';
  const app = typeof instance === 'string' ? ` for ${instance}` : '';
  return `and is managed by ${cleanText(`${manager}${app}`, 128)}`;
}

/** The refusal to touch an object that is somebody else’s. @internal */
export function foreignFinding(
  check: PreflightCheckName,
  object: ObjectRef,
  found: unknown,
): PreflightFinding {
  return {
    check,
    level: 'refusal',
    sentence: `${nameObject(object)} exists ${ownerOf(
      found,
    )}; it is not taken over.`,
    next: 'Choose another name for the app, or have that object removed.',
  };
}
