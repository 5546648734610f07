import {
  KubernetesObject,
  nameObject,
  ObjectRef,
  SecretObject,
} from '@stateful-apps/backstage-plugin-common';
import { PodDisruptionBudget } from 'kubernetes-models/policy/v1';
import { StatefulSet } from 'kubernetes-models/apps/v1';
import {
  Role,
  RoleBinding,
} from 'kubernetes-models/rbac.authorization.k8s.io/v1';
import {
  ConfigMap,
  Secret,
  Service,
  ServiceAccount,
} from 'kubernetes-models/v1';
import { WriteProblem } from './WriteProblem';

const MODELS: Record<
  (KubernetesObject | SecretObject)['kind'],
  new (data: any) => { validate(): void }
> = {
  ConfigMap,
  PodDisruptionBudget,
  Role,
  RoleBinding,
  Secret,
  Service,
  ServiceAccount,
  StatefulSet,
};

/**
 * Holds an object that the API server cannot try against Kubernetes' own schema.
 *
 * @throws WriteProblem with all fields that do not fit.
 */
export function requireValid(
  object: KubernetesObject | SecretObject,
  ref: ObjectRef,
): void {
  try {
    new MODELS[object.kind](object).validate();
  } catch (error) {
    throw new WriteProblem(
      ref,
      `${nameObject(ref)} does not fit Kubernetes’ schema: ${
        (error as Error).message
      }.`,
      'Correct what is asked for.',
    );
  }
}
