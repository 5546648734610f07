import { quantityNanos } from '../decode/quantityNanos';
import { isEqualJson } from '../isEqualJson';
import { KubeObject } from '../../types';
import { FieldError } from './FieldError';

const ACCESS_MODES = [
  'ReadOnlyMany',
  'ReadWriteMany',
  'ReadWriteOnce',
  'ReadWriteOncePod',
];
const VOLUME_MODES = ['Block', 'Filesystem'];

export function validateClaim({ spec }: KubeObject): FieldError[] {
  return validateClaimSpec('spec', spec);
}

/** The spec of a PVC, or of a template of PVCs. */
export function validateClaimSpec(
  field: string,
  spec: Record<string, any>,
): FieldError[] {
  const errors: FieldError[] = [];
  const modes: string[] = spec.accessModes ?? [];
  if (modes.length === 0) {
    errors.push(
      FieldError.required(
        `${field}.accessModes`,
        'at least 1 access mode is required',
      ),
    );
  }
  for (const mode of modes.filter(name => !ACCESS_MODES.includes(name))) {
    errors.push(
      FieldError.notSupported(`${field}.accessModes`, mode, ACCESS_MODES),
    );
  }
  const storage = spec.resources?.requests?.storage;
  if (storage === undefined) {
    errors.push(FieldError.required(`${field}.resources[storage]`));
  } else if (!/[1-9]/.test(storage) || String(storage).startsWith('-')) {
    errors.push(
      FieldError.invalid(
        `${field}.resources[storage]`,
        storage,
        'must be greater than zero',
      ),
    );
  }
  if (!VOLUME_MODES.includes(spec.volumeMode)) {
    errors.push(
      FieldError.notSupported(
        `${field}.volumeMode`,
        spec.volumeMode,
        VOLUME_MODES,
      ),
    );
  }
  return errors;
}

export function validateClaimUpdate(
  next: KubeObject,
  current: KubeObject,
): FieldError[] {
  const bound = current.status?.phase === 'Bound';
  return isEqualJson(fixedPart(next, bound), fixedPart(current, bound))
    ? validateResize(next, current)
    : [
        FieldError.forbidden(
          'spec',
          'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims',
        ),
      ];
}

/** A request can be lowered, but only while it stays above the volume's size. */
function validateResize(next: KubeObject, current: KubeObject): FieldError[] {
  const [before, after] = [current, next].map(({ spec }) =>
    quantityNanos(String(spec.resources?.requests?.storage)),
  );
  const size = quantityNanos(String(current.status?.capacity?.storage));
  if (!before || !after || !size || after >= before || after > size) return [];
  return [
    FieldError.forbidden(
      'spec.resources.requests.storage',
      'field can not be less than status.capacity',
    ),
  ];
}

function fixedPart({ spec }: KubeObject, bound: boolean) {
  if (!bound) return spec;
  const { volumeAttributesClassName, resources, ...fixed } = spec;
  return { ...fixed, limits: resources?.limits };
}
