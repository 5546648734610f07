import { makeFieldSchema } from '@backstage/plugin-scaffolder-react';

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
