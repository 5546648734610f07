import { z } from 'zod';

export const podStartSchema = z.object({
  revision: z.string(),
  objects: z.array(
    z.object({
      kind: z.enum(['ConfigMap', 'Secret']),
      name: z.string(),
      isInEnvironment: z.boolean(),
      state: z.enum(['present', 'missing', 'unknown']),
      missingKeys: z.array(z.string()).optional(),
      changedAt: z.string().optional(),
    }),
  ),
  gossipKey: z.enum(['matches', 'differs']).optional(),
});

export const autoscalersSchema = z.object({
  items: z.array(
    z.object({
      name: z.string(),
      minReplicas: z.number(),
      maxReplicas: z.number(),
    }),
  ),
});

export const dryRunSchema = z.object({
  error: z.object({ reason: z.string(), message: z.string() }).optional(),
  isNameTaken: z.literal(true).optional(),
  containers: z
    .array(
      z.object({ name: z.string(), memoryLimitBytes: z.number().optional() }),
    )
    .optional(),
  memoryLimitBytes: z.number().optional(),
});

export const quotasSchema = z.object({
  items: z.array(
    z.object({
      name: z.string(),
      resource: z.string(),
      hard: z.number(),
      used: z.number(),
    }),
  ),
});
