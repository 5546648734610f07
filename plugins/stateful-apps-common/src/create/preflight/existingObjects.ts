import { asRecord } from '../../lib/json';
import { cleanText } from '../../lib/text';
import { ObjectRef, PreflightCheckName, PreflightFinding } from '../../model';
import { LABEL_INSTANCE, LABEL_MANAGED_BY, MANAGED_BY } from '../manifests';
import { PreflightFacts, TriedChange } from './PreflightFacts';

/** An object as a sentence names it: `Service course/web`. @public */
export function nameObject({ kind, namespace, name }: ObjectRef): string {
  return `${kind} ${namespace ? `${namespace}/` : ''}${name}`;
}

/**
 * Whether an object was created here for the app of this name. Others of the
 * same name are left alone.
 *
 * @param object - as the API server gave it.
 * @public
 */
export function isOurs(object: unknown, app: string): boolean {
  const metadata = asRecord(asRecord(object)?.metadata);
  const labels = asRecord(metadata?.labels) ?? {};
  return (
    labels[LABEL_MANAGED_BY] === MANAGED_BY && labels[LABEL_INSTANCE] === app
  );
}

/**
 * Whether an object is not being deleted. One that ends is in no new app's way:
 * Kubernetes makes nothing of its name before it is gone.
 *
 * @internal
 */
export function isNotTerminating({
  deletionTimestamp,
}: {
  deletionTimestamp?: string;
}): boolean {
  return deletionTimestamp === undefined;
}

/** Whether there is a StatefulSet of the app's name. Where there is none, the app is new, and what else carries its name was left. @internal */
export function statefulSetExists({
  objects,
}: Pick<PreflightFacts, 'objects'>): boolean {
  return objects.some(
    ({ object, state }) => object.kind === 'StatefulSet' && state === 'present',
  );
}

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

/**
 * What to do where an API server does not take a change of an object.
 *
 * @public
 */
export function afterRefusal(
  reason: Extract<TriedChange, { refused: unknown }>['refused'],
  kind: string,
): string {
  switch (reason) {
    case 'conflict':
      return 'Nothing is taken over by force: take back what the other one changed, or ask for what stands now.';
    case 'invalid':
      return kind === 'StatefulSet'
        ? 'Some fields of a StatefulSet never change: to have them otherwise, delete the app, which keeps its claims, and create it again.'
        : 'Ask for something that the API server takes.';
    default:
      return 'Ask again once the cluster answers.';
  }
}
