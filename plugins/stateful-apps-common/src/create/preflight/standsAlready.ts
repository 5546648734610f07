import { PreflightFacts } from './PreflightFacts';

/** Whether there is a StatefulSet of the app's name. Where there is none, the app is new, and what else carries its name was left. @internal */
export function statefulSetExists({
  objects,
}: Pick<PreflightFacts, 'objects'>): boolean {
  return objects.some(
    ({ object, state }) => object.kind === 'StatefulSet' && state === 'present',
  );
}
