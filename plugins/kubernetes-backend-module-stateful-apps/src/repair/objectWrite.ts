import { InputError } from '@backstage/errors';
import {
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_RESTORE_TEST_SCHEDULE,
} from '@stateful-apps/backstage-plugin-common';
import { parseBackupSchedule } from '@stateful-apps/backstage-plugin-common/internal';
import {
  RepairResource,
  RepairResourceDefinition,
  RepairResourceVerb,
} from '@stateful-apps/backstage-plugin-node';
import { Request, Response } from 'express';
import { z } from 'zod';
import { checkObject, deleteOptions } from '../http/objectRequest';
import { readJsonBody } from '../http/parameters';
import { isolatedPod } from './isolatedMetadata';

const off = z.literal(false).optional();
const none = z.undefined().optional();

const schema = z.looseObject({
  spec: z.looseObject({
    automountServiceAccountToken: z.literal(false),
    serviceAccountName: none,
    serviceAccount: none,
    hostNetwork: off,
    hostPID: off,
    hostIPC: off,
    volumes: z
      .array(z.strictObject({ name: z.string(), emptyDir: z.looseObject({}) }))
      .default([]),
    initContainers: none,
    containers: z.array(
      z.looseObject({
        securityContext: z.looseObject({ privileged: off }).optional(),
        env: none,
        envFrom: none,
      }),
    ),
  }),
});

/**
 * Throws `InputError` unless the pod has only an image and emptyDir volumes.
 * Otherwise creating pods would give access to every Secret and PVC in the
 * namespace.
 */
function checkRescuePod(pod: unknown): void {
  const parsed = schema.safeParse(pod);
  if (parsed.success) return;
  const [{ path }] = parsed.error.issues;
  throw new InputError(
    `The pod's ${path.join('.')} is not allowed. A rescue pod can have only an image and emptyDir volumes, and no access to its namespace or node.`,
  );
}

/** Without a volume name, a selector or a data source, a PVC gets no existing data of its choice. */
const emptyClaim = z.looseObject({
  spec: z.strictObject({
    accessModes: z.array(z.string()),
    storageClassName: z.string().optional(),
    resources: z.looseObject({}),
  }),
});

const PATCHES: Partial<Record<RepairResource, z.ZodType>> = {
  persistentvolumeclaims: z.strictObject({
    metadata: z.strictObject({ uid: z.string() }),
    spec: z.strictObject({ resources: z.looseObject({}) }),
  }),
  // The name and namespace of `claimRef` stay, so the volume cannot change hands.
  persistentvolumes: z.strictObject({
    metadata: z.strictObject({ resourceVersion: z.string() }),
    spec: z.strictObject({
      persistentVolumeReclaimPolicy: z.enum(['Retain', 'Delete', 'Recycle']),
      claimRef: z
        .strictObject({ uid: z.null(), resourceVersion: z.null() })
        .optional(),
    }),
  }),
};

const SCHEDULES = [
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_RESTORE_TEST_SCHEDULE,
] as const;

/** A patch that sets a schedule is approved without typing, so it changes nothing else. */
const schedulePatch = z.strictObject({
  metadata: z.strictObject({
    uid: z.string(),
    annotations: z.partialRecord(
      z.enum(SCHEDULES),
      z
        .string()
        .refine(
          text => parseBackupSchedule(text).type !== 'invalid',
          'is not a schedule',
        ),
    ),
  }),
});

/** Throws `InputError` that names the first field that is not allowed. */
export function requireOnly<T>(
  allowed: z.ZodType<T>,
  body: unknown,
  kind: string,
): T {
  const parsed = allowed.safeParse(body);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new InputError(
    `The gateway does not allow this ${kind}: ${issue.path.join('.') || 'body'}: ${issue.message}.`,
  );
}

const query = { fieldManager: 'stateful-apps' };

/**
 * Builds the request for a write. Throws `InputError` if the body does not
 * match the path.
 */
export async function objectWrite(
  verb: Exclude<RepairResourceVerb, 'get'>,
  ref: {
    resource: RepairResourceDefinition;
    namespace: string;
    name: string;
    uid?: string;
    gracePeriodSeconds?: number;
    dryRun?: 'true';
    evict?: boolean;
    /** If set, `requireOwnVolume` checks the body instead. */
    app?: string;
  },
  request: Request,
  response: Response,
) {
  const { uid, gracePeriodSeconds } = ref;
  if (verb === 'delete') {
    if (!uid) throw new InputError("Parameter 'uid': is missing.");
    if (ref.evict) {
      return {
        method: 'POST' as const,
        type: 'application/json',
        body: JSON.stringify({
          apiVersion: 'policy/v1',
          kind: 'Eviction',
          metadata: { name: ref.name, namespace: ref.namespace },
          deleteOptions: { preconditions: { uid }, gracePeriodSeconds },
        }),
      };
    }
    return {
      method: 'DELETE' as const,
      type: 'application/json',
      body: deleteOptions({
        uid,
        gracePeriodSeconds,
        dryRun: ref.dryRun !== undefined,
        orphan: ref.resource.name === 'statefulsets',
      }),
    };
  }
  const body = await readJsonBody(request, response);
  if (verb === 'create') {
    checkObject(body, ref);
    if (ref.resource.name === 'pods' && !ref.app) checkRescuePod(body);
    if (ref.resource.name === 'pods') requireOnly(isolatedPod, body, 'pod');
    if (ref.resource.name === 'persistentvolumeclaims' && !ref.app) {
      requireOnly(emptyClaim, body, 'PVC');
    }
    return {
      method: 'POST' as const,
      type: 'application/json',
      query: { ...query, ...(ref.dryRun && { dryRun: 'All' }) },
      body: JSON.stringify(body),
    };
  }
  if (!z.looseObject({}).safeParse(body).success) {
    throw new InputError('The patch must be an object.');
  }
  const { metadata } = body as { metadata?: { annotations?: object } };
  if (SCHEDULES.some(key => key in Object(metadata?.annotations)))
    requireOnly(schedulePatch, body, 'patch of a schedule');
  const allowed = PATCHES[ref.resource.name];
  if (allowed && !ref.app)
    requireOnly(allowed, body, `patch of a ${ref.resource.kind}`);
  return {
    method: 'PATCH' as const,
    type: 'application/merge-patch+json',
    query,
    body: JSON.stringify(body),
  };
}
