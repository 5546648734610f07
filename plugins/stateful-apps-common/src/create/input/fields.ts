// The scaffolder takes only schemas of zod 3, and these fields are its actions' inputs.
import { z } from 'zod/v3';
import { normalizeQuantity } from '../../input/text';
import { asName } from '../../lib/json';
import { podFields } from '../companyFields';
import { checkGitRef, checkGitRepository } from './checkGit';
import {
  checkAppName,
  checkEntityRef,
  checkNamespaceName,
  checkObjectName,
} from './checkNames';
import { checkQuantity, checkSize, checkTopologyKey } from './checkPodSettings';

export const MAX_REPLICAS = 50;

/** Turns a check that returns an error message into a Zod refinement. */
function toRefinement(
  check: (value: string) => string | undefined,
): (value: string, context: z.RefinementCtx) => void {
  return (value, context) => {
    const message = check(value);
    if (message) context.addIssue({ code: 'custom', message });
  };
}

const objectName = z
  .string()
  .trim()
  .toLowerCase()
  .superRefine(toRefinement(checkObjectName));

const quantity = (unit: 'bytes' | 'cores') =>
  z
    .string()
    .max(64)
    .transform(normalizeQuantity)
    .superRefine(
      toRefinement(text =>
        unit === 'bytes' ? checkSize(text) : checkQuantity(text, unit),
      ),
    );

const amounts = z
  .object({
    cpu: quantity('cores')
      .describe('CPU cores, for example `100m` for a tenth of a core.')
      .optional(),
    memory: quantity('bytes')
      .describe('Memory, for example `128Mi`.')
      .optional(),
  })
  .strict();

const claim = z
  .object({
    type: z.literal('claim'),
    storageClass: objectName
      .describe(
        'StorageClass of the PVC. Default: the cluster’s default StorageClass.',
      )
      .optional(),
    size: quantity('bytes').describe(
      'Size of the PVC as a Kubernetes quantity, for example `1Gi`.',
    ),
    accessMode: z
      .enum(['ReadWriteOnce', 'ReadWriteOncePod', 'ReadWriteMany'])
      .describe('Access mode of the PVC, for example `ReadWriteOnce`.'),
  })
  .strict();

/**
 * Text for an annotation. The StatefulSet projection drops a value that would
 * need cleaning.
 */
const line = (length: number) =>
  z
    .string()
    .trim()
    .min(1)
    .max(length)
    .refine(text => asName(text, length) !== undefined, {
      message:
        'Must be a single line without bidirectional control characters.',
    });

const emptyDir = z.object({ type: z.literal('emptyDir') }).strict();
const none = z.object({ type: z.literal('none') }).strict();

/**
 * The schemas of the fields that inputs and requests share. Every object
 * rejects unknown keys.
 */
export const fields = {
  cluster: z
    .string()
    .trim()
    .min(1)
    .max(253)
    .describe(
      'Name of the cluster in the Kubernetes plugin, for example `one`.',
    ),
  namespace: z
    .string()
    .trim()
    .toLowerCase()
    .superRefine(toRefinement(checkNamespaceName))
    .describe('Namespace of the app, for example `course`.'),
  name: z
    .string()
    .trim()
    .toLowerCase()
    .superRefine(toRefinement(checkAppName))
    .describe(
      'Name of the StatefulSet and prefix of its related objects, at most 52 characters, for example `web`.',
    ),
  entityRef: z
    .string()
    .trim()
    .superRefine(toRefinement(checkEntityRef))
    .describe(
      'The catalog entity to link the StatefulSet to, for example `component:default/web`.',
    ),
  entity: z
    .object({
      owner: z
        .string()
        .trim()
        .superRefine(toRefinement(checkEntityRef))
        .describe('Owner, for example `group:default/guests`.'),
      title: line(100)
        .describe('Title in the catalog, for example `Greetings`.')
        .optional(),
      description: line(500)
        .describe('One-line description, for example `Greets visitors`.')
        .optional(),
      lifecycle: line(63).describe('Default: experimental').optional(),
      tags: z
        .array(
          z
            .string()
            .trim()
            .toLowerCase()
            .max(63)
            .regex(
              /^[a-z0-9:+#]+(-[a-z0-9:+#]+)*$/,
              'Use letters, digits and dashes, such as key-value.',
            ),
        )
        .max(10)
        .describe('Further tags of the component')
        .optional(),
      system: z
        .string()
        .trim()
        .superRefine(toRefinement(checkEntityRef))
        .describe(
          'The system that the component belongs to, for example `system:default/shop`.',
        )
        .optional(),
    })
    .strict()
    .describe(
      'Describes the component in the catalog if no repository has a catalog-info.yaml for it. Requires `entityRef`.',
    ),
  /**
   * The preflight validates the reference, so it is reported with all other
   * findings.
   */
  image: z.string().trim().min(1).max(512),
  imagePullSecrets: z
    .array(objectName)
    .max(16)
    .describe(
      'Names of Secrets in the namespace with credentials for the registry, for example `[registry]`.',
    ),
  gossipSecret: objectName.describe(
    'The Secret with the gossip key after a rotation, for example `consul-gossip-2`. Default: the Secret in use, or `<name>-gossip`.',
  ),
  ifExists: z
    .enum(['update', 'refuse'])
    .describe(
      'What to do if the app exists. `update` changes the settings that the input names, and keeps the others; `refuse` fails and writes nothing. Default: `update`.',
    ),
  claim,
  emptyDir,
  none,
  topologyKey: z
    .string()
    .trim()
    .superRefine(toRefinement(checkTopologyKey))
    .describe(
      'The node label that separates the pods, for example `kubernetes.io/hostname`.',
    ),
  gracePeriodSeconds: z
    .number()
    .int()
    .min(1)
    .max(600)
    .describe('Termination grace period of a pod in seconds, for example 30.'),
  resources: z
    .object({ requests: amounts.optional(), limits: amounts.optional() })
    .strict()
    .describe('Requests and limits of each container.'),
  repository: z
    .string()
    .trim()
    .superRefine(toRefinement(checkGitRepository))
    .describe(
      'HTTPS URL, without credentials, of a repository. Each replica gets the folder of its ordinal, or everything if there are no such folders. Example: `https://example.com/team/sites`.',
    ),
  ref: z
    .string()
    .trim()
    .superRefine(toRefinement(checkGitRef))
    .describe(
      'Branch, tag or commit, for example `main`. Default: the repository’s default branch.',
    ),
  servers: z
    .number()
    .int()
    .min(1)
    .max(9)
    .refine(servers => servers % 2 === 1, {
      message:
        'Must be odd, 1 to 9: an even number of servers tolerates no more failures than one server fewer.',
    })
    .describe('Number of servers: 1, 3, 5, 7 or 9.'),
  replicas: z
    .number()
    .int()
    .min(1)
    .max(MAX_REPLICAS)
    .describe('Number of replicas, for example 2.'),
};

export const expectedOwnerField = z
  .string()
  .superRefine(toRefinement(checkEntityRef))
  .describe(
    'Owner of the app if the catalog does not have `entityRef` yet, for example `group:default/guests`. Registering that entity then grants nobody else access.',
  )
  .optional();

/** The fields that all create actions share. */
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
      '`apply` writes to the cluster; `render` writes files to the workspace, for a pull request. Default: `apply`.',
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
      'Workspace folder for `render`, for example `manifests`. Default: the workspace root.',
    )
    .optional(),
  useDefaults: z
    .boolean()
    .describe(
      'Whether `render` adds the configured defaults, labels and annotations. Set it for a new app, and keep that value. Required if any are configured. `apply` always adds them to a new app.',
    )
    .optional(),
  protectClaims: z
    .boolean()
    .describe(
      'Whether `render` protects the PVCs from Argo CD’s pruning. Set it for a new app, and keep that value, because PVC templates are immutable. Required to render an app with PVCs. `apply` always protects a new app.',
    )
    .optional(),
  ifExists: fields.ifExists.optional(),
  imagePullSecrets: fields.imagePullSecrets.optional(),
  ...podFields,
  resources: fields.resources.optional(),
  podSecurity: z
    .enum(['default', 'restricted', 'arbitrary-uid'])
    .describe(
      '`restricted`: meets Pod Security `restricted`, as the image’s non-root user. `arbitrary-uid`: the same with the UID that the platform assigns, as on OpenShift. Default: `default`, which starts nginx and the Consul preset `course` as root.',
    )
    .optional(),
};

/** PVC options in which only `type` is required. */
export const claimField = fields.claim.partial({
  size: true,
  accessMode: true,
});

/** An action's image. Forms send an empty string for a field that was left blank. */
export const imageField = z.string().trim().max(512);
