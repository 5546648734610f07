import { makeFieldSchema } from '@backstage/plugin-scaffolder-react';

/** The output and options of StatefulAppPicker. */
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
        .describe('List only apps of this kind. Default: all kinds'),
      operation: z
        .enum(['quorum', 'restore'])
        .optional()
        .describe(
          'What the template does. The field says if the app needs the other',
        ),
      sizeField: z
        .string()
        .optional()
        .describe(
          "Path of a new size for the app's PVCs in the form data. The field refuses a size that expands none",
        ),
      templateField: z
        .string()
        .optional()
        .describe(
          'Path of the name of the PVC template that sizeField concerns',
        ),
    }),
});

/** The output and options of StatefulAppImage. */
export const imageSchema = makeFieldSchema({
  output: z => z.string().describe('The image that a new app would get'),
  uiOptions: z =>
    z.object({
      kind: z
        .enum(['consul', 'nginx'])
        .optional()
        .describe('Whose default image applies. Default: consul'),
      imageField: z
        .string()
        .optional()
        .describe(
          'Path of the typed image or version in the form data. Default: image',
        ),
    }),
});

/** The output and options of IdentityPagesPicker. */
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
        .describe('For inline: the HTML of each page, by ordinal'),
      repository: z
        .string()
        .optional()
        .describe(
          'For git: a repository, optionally with one folder per ordinal',
        ),
      ref: z.string().optional().describe('For git: a branch, tag or commit'),
    }),
  uiOptions: z =>
    z.object({
      replicasField: z
        .string()
        .optional()
        .describe(
          'Path of the replica count in the form data. Default: replicas',
        ),
    }),
});

/** The output of ClusterNamespacePicker. */
export const placeSchema = makeFieldSchema({
  output: z =>
    z.object({
      cluster: z.string().optional().describe('Name of the cluster'),
      namespace: z.string().optional().describe('Name of the namespace'),
    }),
});

/** The output and options of PreflightReview. */
export const preflightSchema = makeFieldSchema({
  output: z => z.enum(['allowed', 'refused', 'unknown']),
  uiOptions: z =>
    z.object({
      renderField: z
        .string()
        .optional()
        .describe(
          'Path of a form value that, if set, means that the app is only rendered',
        ),
      action: z
        .enum(['stateful-apps:nginx:create', 'stateful-apps:consul:create'])
        .optional()
        .describe('The action whose input is checked'),
      input: z
        .record(z.any())
        .optional()
        .describe(
          "The action's input, with form data paths in braces, such as cluster: '{place.cluster}'",
        ),
      labels: z
        .record(z.string())
        .optional()
        .describe("The form's labels for error messages, by the path in input"),
      unless: z
        .record(z.any())
        .optional()
        .describe(
          "Input fields to omit if the named form value is set, such as entity: '{repository}'",
        ),
    }),
});

const TYPES = ['none', 'emptyDir', 'claim'] as const;

/** The output and options of StorageClassPicker. */
export const storageSchema = makeFieldSchema({
  output: z =>
    z.object({
      type: z.enum(TYPES).optional().describe('Where the data is stored'),
      storageClass: z
        .string()
        .optional()
        .describe(
          'The StorageClass. Default: the default StorageClass of the cluster',
        ),
      size: z.string().optional().describe('Size of each PVC, such as 1Gi'),
      accessMode: z
        .enum(['ReadWriteOnce', 'ReadWriteOncePod', 'ReadWriteMany'])
        .optional()
        .describe('Access mode of each PVC'),
    }),
  uiOptions: z =>
    z.object({
      renderField: z
        .string()
        .optional()
        .describe(
          'Path of a form value that, if set, means that the app is only rendered',
        ),
      clusterField: z
        .string()
        .optional()
        .describe(
          'Path of the cluster name in the form data. Default: place.cluster',
        ),
      detailsField: z
        .string()
        .optional()
        .describe(
          "Path of a form value that reveals the access mode and the StorageClass's details. Default: always shown",
        ),
      types: z
        .array(z.enum(TYPES))
        .optional()
        .describe('The storage types to offer. Default: all'),
      size: z.string().optional().describe('The initial size. Default: 1Gi'),
    }),
});
