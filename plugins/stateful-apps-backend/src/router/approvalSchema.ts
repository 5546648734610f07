import { z } from 'zod';
import { repairRequestSchema } from '../repair/schemas';

/** The body that approves a repair. */
export const approvalSchema = z
  .object({
    id: z.guid('must be a UUID').optional(),
    request: repairRequestSchema,
    planId: z.string().regex(/^[0-9a-f]{64}$/, 'must be the id of a plan'),
    expiresAt: z.iso.datetime(),
    name: z.string().max(253),
    acceptsLoss: z.boolean(),
    acceptsStaleSurvivor: z.boolean().optional(),
    acceptsForeignBackup: z.boolean().optional(),
    reason: z
      .string()
      .trim()
      .min(1, 'must say why the repair is made')
      .max(500)
      .regex(/^\P{Cc}*$/u, 'must be one line of text'),
  })
  .strict();
