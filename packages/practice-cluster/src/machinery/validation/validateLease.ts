import { KubeObject } from '../../types';
import { FieldError } from './FieldError';

/** A Lease. */
export function validateLease({ spec = {} }: KubeObject): FieldError[] {
  const { leaseDurationSeconds: seconds, leaseTransitions: count } = spec;
  const errors: FieldError[] = [];
  if (seconds !== undefined && seconds <= 0) {
    errors.push(
      FieldError.invalid(
        'spec.leaseDurationSeconds',
        seconds,
        'must be greater than 0',
      ),
    );
  }
  if (count !== undefined && count < 0) {
    errors.push(
      FieldError.invalid(
        'spec.leaseTransitions',
        count,
        'must be greater than or equal to 0',
      ),
    );
  }
  return errors;
}
