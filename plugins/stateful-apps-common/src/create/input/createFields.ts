import { z } from 'zod/v3';
import { checkEntityRef } from '../checks/checkEntityRef';
import { fields } from './fields';
import { toRefinement } from './refuse';

/** @internal */
export const expectedOwnerField = z
  .string()
  .superRefine(toRefinement(checkEntityRef))
  .describe(
    'Owner of the app if the catalog does not have `entityRef` yet, for example `group:default/guests`. Registering that entity then grants nobody else access.',
  )
  .optional();

/** The fields that every create action has beside those of its kind of app. @internal */
export const createFields = {
  cluster: fields.cluster,
  namespace: fields.namespace,
  name: fields.name,
  entityRef: fields.entityRef.optional(),
  entity: fields.entity.optional(),
  expectedOwner: expectedOwnerField,
  mode: z
    .enum(['apply', 'render'])
    .describe(
      '`apply` writes to the cluster; `render` writes files into the workspace, for a pull request. Left out: `apply`.',
    )
    .optional(),
  targetPath: z
    .string()
    .min(1)
    .max(255)
    .regex(
      /^(?!\/)(?!.*(?:^|\/)\.\.(?:\/|$))[^\\\p{Cc}]+$/u,
      'Must be a relative path that stays inside the workspace, for example `manifests`.',
    )
    .describe(
      'Folder of the workspace for `render`, for example `manifests`. Left out: the workspace itself.',
    )
    .optional(),
  resources: fields.resources.optional(),
  podSecurity: z
    .enum(['default', 'restricted', 'arbitrary-uid'])
    .describe(
      '`restricted`: meets Pod Security `restricted`, as the image’s non-root user. `arbitrary-uid`: the same with the UID that the platform assigns, as on OpenShift. Default: `default`, which starts nginx and the Consul preset `course` as root.',
    )
    .optional(),
};

/** A claim of which everything but its type may be left out. @internal */
export const claimField = fields.claim.partial({
  size: true,
  accessMode: true,
});
