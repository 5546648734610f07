import { z } from 'zod/v3';
import { normalizeQuantity } from '../../input/text';
import { asName } from '../../lib/json';
import { checkGitRef, checkGitRepository } from './checkGit';
import {
  checkAppName,
  checkEntityRef,
  checkNamespaceName,
  checkObjectName,
} from './checkNames';
import { checkQuantity, checkTopologyKey } from './checkPodSettings';

/** Makes a rule of a check that answers with what is wrong. @internal */
function toRefinement(
  check: (value: string) => string | undefined,
): (value: string, context: z.RefinementCtx) => void {
  return (value, context) => {
    const message = check(value);
    if (message) context.addIssue({ code: 'custom', message });
  };
}

const quantity = (unit: 'bytes' | 'cores') =>
  z
    .string()
    .max(64)
    .transform(normalizeQuantity)
    .superRefine(toRefinement(text => checkQuantity(text, unit)));

const amounts = z
  .object({
    cpu: quantity('cores')
      .describe('Cores, for example `100m` for a tenth.')
      .optional(),
    memory: quantity('bytes').describe('For example `128Mi`.').optional(),
  })
  .strict();

const claim = z
  .object({
    type: z.literal('claim'),
    storageClass: z
      .string()
      .trim()
      .toLowerCase()
      .superRefine(toRefinement(checkObjectName))
      .describe('Left out: the cluster’s default class.')
      .optional(),
    size: quantity('bytes').describe(
      'A Kubernetes quantity, for example `1Gi`.',
    ),
    accessMode: z
      .enum(['ReadWriteOnce', 'ReadWriteOncePod', 'ReadWriteMany'])
      .describe(
        'Who may mount the volume at a time, for example `ReadWriteOnce`.',
      ),
  })
  .strict();

/** As the annotation holds it, which the projection of StatefulSets takes as it is or not at all. */
const line = (length: number) =>
  z
    .string()
    .trim()
    .min(1)
    .max(length)
    .refine(text => asName(text, length) !== undefined, {
      message:
        'Must be one line of text, without characters that turn the writing direction.',
    });

const emptyDir = z.object({ type: z.literal('emptyDir') }).strict();
const none = z.object({ type: z.literal('none') }).strict();

/**
 * The fields of which inputs and requests are made, each with its rule. Every
 * object refuses fields that it does not know.
 *
 * @internal
 */
export const fields = {
  cluster: z
    .string()
    .trim()
    .min(1)
    .max(253)
    .describe(
      'Name of the cluster as plugin-kubernetes has it, for example `one`.',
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
      'Name of the StatefulSet and beginning of the names of all that belongs to it, at most 52 characters, for example `web`.',
    ),
  entityRef: z
    .string()
    .trim()
    .superRefine(toRefinement(checkEntityRef))
    .describe(
      'The catalog entity that the StatefulSet points back at, for example `component:default/web`.',
    ),
  entity: z
    .object({
      owner: z
        .string()
        .trim()
        .superRefine(toRefinement(checkEntityRef))
        .describe('Owner, for example `group:default/guests`.'),
      title: line(100)
        .describe('Its title in the catalog, for example `Greetings`.')
        .optional(),
      description: line(500)
        .describe(
          'What it is for, in a sentence, for example `Greets visitors`.',
        )
        .optional(),
      system: z
        .string()
        .trim()
        .superRefine(toRefinement(checkEntityRef))
        .describe(
          'The system that it is part of, for example `system:default/shop`.',
        )
        .optional(),
    })
    .strict()
    .describe(
      'How the catalog describes the component where no file in a repository does; only with `entityRef`.',
    ),
  /** Whether it is well-formed is told by the preflight, with all else. */
  image: z.string().trim().min(1).max(512),
  claim,
  emptyDir,
  none,
  topologyKey: z
    .string()
    .trim()
    .superRefine(toRefinement(checkTopologyKey))
    .describe(
      'Label of the nodes by which pods are kept apart, for example `kubernetes.io/hostname`.',
    ),
  gracePeriodSeconds: z
    .number()
    .int()
    .min(1)
    .max(600)
    .describe(
      'How long the end of a pod may take, in seconds, for example 30.',
    ),
  resources: z
    .object({ requests: amounts.optional(), limits: amounts.optional() })
    .strict()
    .describe('Requests and limits of each container.'),
  repository: z
    .string()
    .trim()
    .superRefine(toRefinement(checkGitRepository))
    .describe(
      'HTTPS address without credentials of a repository with a folder for each ordinal, for example `https://github.com/course/two-sites`.',
    ),
  ref: z
    .string()
    .trim()
    .superRefine(toRefinement(checkGitRef))
    .describe(
      'Branch, tag or commit; left out: what the repository has as its default, for example `main`.',
    ),
  servers: z
    .number()
    .int()
    .min(1)
    .max(9)
    .refine(servers => servers % 2 === 1, {
      message:
        'Must be odd, 1 to 9: an even number of servers bears no more losses than one server less.',
    })
    .describe('Number of servers: 1, 3, 5, 7 or 9.'),
  replicas: z
    .number()
    .int()
    .min(1)
    .max(50)
    .describe('Number of identities, for example 2.'),
};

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
