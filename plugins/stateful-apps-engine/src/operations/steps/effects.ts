import { AssessContext } from '../../status/context';

/**
 * What an action does to an app's pods and data.
 *
 * - `stops-pods`: running pods terminate. With `isRolling`, the StatefulSet
 * controller stops them. With `isRestore`, they return on other volumes.
 * - `starts-pods`: new pods start, from `revision` if the action changes the
 * pod template. With `isInPlace`, only containers restart.
 * - `sets-template`: all later pods start from `revision`, but none stops for it.
 * - `scales`: the replica count changes.
 * - `deletes-claim`: a PVC is deleted with its data.
 * - `keeps-volume`: the PVC's volume will be bound again, so a later deletion
 * of the PVC loses nothing.
 * - `recovers`: the plan waits until the app is healthy again.
 */
export type Effect =
  | {
      type: 'stops-pods';
      ordinals: number[];
      isForced?: boolean;
      isRolling?: boolean;
      isRestore?: boolean;
    }
  | {
      type: 'starts-pods';
      ordinals: number[];
      revision?: string;
      isInPlace?: boolean;
    }
  | { type: 'scales'; replicas: number }
  | { type: 'deletes-claim' | 'keeps-volume'; claim: string }
  | { type: 'sets-template'; revision: string }
  | { type: 'recovers' };

/** Stands for a revision that the controller has yet to create. */
export const NEW_REVISION = '(new)';

export function ordinalsOf(
  { slots }: AssessContext,
  pins: ReadonlyArray<{ pod: string }>,
): number[] {
  return slots.flatMap(({ name, ordinal }) =>
    pins.some(({ pod }) => pod === name) ? [ordinal] : [],
  );
}
