import { KubeObject } from '../../types';
import { FieldError } from './FieldError';

const POLICIES = ['AlwaysAllow', 'IfHealthyBudget'];
const PERCENT = /^[0-9]+%$/;

/** A PodDisruptionBudget. */
export function validateDisruptionBudget({ spec }: KubeObject): FieldError[] {
  const { minAvailable, maxUnavailable, unhealthyPodEvictionPolicy } = spec;
  const errors: FieldError[] = [];
  if (minAvailable !== undefined && maxUnavailable !== undefined) {
    errors.push(
      FieldError.invalid(
        'spec',
        {
          MinAvailable: minAvailable,
          Selector: spec.selector ?? null,
          MaxUnavailable: maxUnavailable,
          UnhealthyPodEvictionPolicy: unhealthyPodEvictionPolicy ?? null,
        },
        'minAvailable and maxUnavailable cannot be both set',
      ),
    );
  }
  errors.push(...validateAmount('spec.minAvailable', minAvailable));
  errors.push(...validateAmount('spec.maxUnavailable', maxUnavailable));
  if (
    unhealthyPodEvictionPolicy !== undefined &&
    !POLICIES.includes(unhealthyPodEvictionPolicy)
  ) {
    errors.push(
      FieldError.notSupported(
        'spec.unhealthyPodEvictionPolicy',
        unhealthyPodEvictionPolicy,
        POLICIES,
      ),
    );
  }
  return errors;
}

function validateAmount(field: string, amount: unknown): FieldError[] {
  if (typeof amount === 'string') {
    if (!PERCENT.test(amount)) {
      return [
        FieldError.invalid(
          field,
          amount,
          "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')",
        ),
      ];
    }
    return parseInt(amount, 10) > 100
      ? [FieldError.invalid(field, amount, 'must not be greater than 100%')]
      : [];
  }
  return Number(amount ?? 0) < 0
    ? [FieldError.invalid(field, amount, 'must be greater than or equal to 0')]
    : [];
}
