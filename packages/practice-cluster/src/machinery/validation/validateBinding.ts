import { isEqualJson } from '../isEqualJson';
import { KubeObject } from '../../types';
import { FieldError } from './FieldError';

const GROUP = 'rbac.authorization.k8s.io';
const SUBJECTS = ['ServiceAccount', 'User', 'Group'];

/** A RoleBinding or a ClusterRoleBinding. */
export function validateBinding(binding: KubeObject): FieldError[] {
  const { roleRef = {}, subjects = [], metadata } = binding;
  const { apiGroup = '', kind = '', name } = roleRef;
  const isNamespaced = metadata.namespace !== undefined;
  const kinds = isNamespaced ? ['Role', 'ClusterRole'] : ['ClusterRole'];
  const errors: FieldError[] = [];
  if (apiGroup !== GROUP) {
    errors.push(FieldError.notSupported('roleRef.apiGroup', apiGroup, [GROUP]));
  }
  if (!kinds.includes(kind)) {
    errors.push(FieldError.notSupported('roleRef.kind', kind, kinds));
  }
  if (!name) errors.push(FieldError.required('roleRef.name'));
  subjects.forEach((subject: Record<string, string>, index: number) => {
    errors.push(
      ...validateSubject(subject, `subjects[${index}]`, isNamespaced),
    );
  });
  return errors;
}

export function validateBindingUpdate(
  next: KubeObject,
  current: KubeObject,
): FieldError[] {
  if (isEqualJson(next.roleRef, current.roleRef)) return [];
  const { apiGroup = '', kind = '', name = '' } = next.roleRef ?? {};
  return [
    FieldError.invalid(
      'roleRef',
      { APIGroup: apiGroup, Kind: kind, Name: name },
      'cannot change roleRef',
    ),
  ];
}

function validateSubject(
  { kind = '', name, namespace, apiGroup = '' }: Record<string, string>,
  field: string,
  isNamespaced: boolean,
): FieldError[] {
  const errors: FieldError[] = [];
  if (!name) errors.push(FieldError.required(`${field}.name`));
  if (!SUBJECTS.includes(kind)) {
    errors.push(FieldError.notSupported(`${field}.kind`, kind, SUBJECTS));
    return errors;
  }
  const group = kind === 'ServiceAccount' ? '' : GROUP;
  if (apiGroup !== group) {
    errors.push(
      FieldError.notSupported(`${field}.apiGroup`, apiGroup, [group]),
    );
  }
  if (kind === 'ServiceAccount' && !isNamespaced && !namespace) {
    errors.push(FieldError.required(`${field}.namespace`));
  }
  return errors;
}
