import { makeFieldSchema } from '@backstage/plugin-scaffolder-react';

/** What StatefulAppPicker answers, and its options. */
export const appSchema = makeFieldSchema({
  output: z =>
    z.object({
      cluster: z.string().optional().describe('Name of the cluster'),
      namespace: z.string().optional().describe('Name of the namespace'),
      name: z.string().optional().describe('Name of the StatefulSet'),
    }),
  uiOptions: z =>
    z.object({
      kind: z
        .enum(['consul', 'web', 'other'])
        .optional()
        .describe('Only apps of this kind; all if left out'),
    }),
});

/** What IdentityPagesPicker answers, and its options. */
export const pagesSchema = makeFieldSchema({
  output: z =>
    z.object({
      source: z
        .enum(['generated', 'inline', 'git'])
        .optional()
        .describe('Where the pages come from'),
      pages: z
        .record(z.string())
        .optional()
        .describe('Of inline: html by ordinal'),
      repository: z
        .string()
        .optional()
        .describe('Of git: a repository with a folder for each ordinal'),
      ref: z
        .string()
        .optional()
        .describe('Of git: a branch, a tag or a commit'),
    }),
  uiOptions: z =>
    z.object({
      replicasField: z
        .string()
        .optional()
        .describe(
          "Path of the number of identities in the form's data; replicas if left out",
        ),
    }),
});

/** What ClusterNamespacePicker answers. */
export const placeSchema = makeFieldSchema({
  output: z =>
    z.object({
      cluster: z.string().optional().describe('Name of the cluster'),
      namespace: z.string().optional().describe('Name of the namespace'),
    }),
});

/** What PreflightReview answers, and its options. */
export const preflightSchema = makeFieldSchema({
  output: z => z.enum(['allowed', 'refused', 'unknown']),
  uiOptions: z =>
    z.object({
      action: z
        .enum(['stateful-apps:nginx:create', 'stateful-apps:consul:create'])
        .optional()
        .describe('The action whose input is looked at'),
      input: z
        .record(z.any())
        .optional()
        .describe(
          "The action's input, with paths of the form's data in braces, such as cluster: '{place.cluster}'",
        ),
      unless: z
        .record(z.any())
        .optional()
        .describe(
          "Fields of the input that are left out once the form has what is named here, such as entity: '{repository}'",
        ),
    }),
});

const TYPES = ['none', 'emptyDir', 'claim'] as const;

/** What StorageClassPicker answers, and its options. */
export const storageSchema = makeFieldSchema({
  output: z =>
    z.object({
      type: z.enum(TYPES).optional().describe('Where the data lie'),
      storageClass: z
        .string()
        .optional()
        .describe('Left out: the default class of the cluster'),
      size: z.string().optional().describe('Size of each claim, such as 1Gi'),
      accessMode: z
        .enum(['ReadWriteOnce', 'ReadWriteOncePod', 'ReadWriteMany'])
        .optional()
        .describe('Who may mount the volume at a time'),
    }),
  uiOptions: z =>
    z.object({
      clusterField: z
        .string()
        .optional()
        .describe(
          "Path of the cluster's name in the form's data; place.cluster if left out",
        ),
      types: z
        .array(z.enum(TYPES))
        .optional()
        .describe(
          'The ways to keep data that the app can have; all if left out',
        ),
      size: z
        .string()
        .optional()
        .describe('The size that is proposed; 1Gi if left out'),
    }),
});
