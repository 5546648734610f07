import type { z as Zod } from 'zod/v3';

/** The inputs that name one app. */
export function appRefShape(z: typeof Zod) {
  return {
    cluster: z
      .string()
      .min(1)
      .max(253)
      .describe('Name of the Kubernetes cluster in Backstage'),
    namespace: z
      .string()
      .min(1)
      .max(63)
      .describe('Namespace of the StatefulSet'),
    name: z.string().min(1).max(253).describe('Name of the StatefulSet'),
  };
}

export const READ_ONLY_ATTRIBUTES = {
  readOnly: true,
  destructive: false,
  idempotent: true,
} as const;
