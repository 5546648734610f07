import { isDeepStrictEqual } from 'node:util';
import { InputError } from '@backstage/errors';
import {
  harmlessProbes,
  matchesLabels,
  namedClaims,
  originOfClaim,
  parseAsideClaim,
  POD_FIELDS,
  projectObject,
  SNAPSHOT_KEYS,
  STAGING_COMMAND,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  RepairResource,
  RepairResourceVerb,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { parameterSchemas } from '../http/parameters';
import { isConfigCheck, requireConfigCheckOf } from './configCheckPod';
import { isCopyPod, requireCopyOf } from './copyPod';
import { isolatedPod } from './isolatedMetadata';
import { requireOnly } from './objectWrite';
import { freesVolume, requireTestVolume } from './testVolume';

/** A write that snapshots or restores the volumes of one app. */
export interface AppWrite {
  app: string;
  namespace: string;
  verb: RepairResourceVerb;
  resource: RepairResource;
  name: string;
  body: unknown;
  /** The image that a copy may run besides the app's. */
  copyImage?: string;
}

type Read = (resource: RepairResource, name: string) => Promise<unknown>;

const texts = z.record(z.string(), z.string()).optional();

const newSnapshot = z.object({
  spec: z.strictObject({
    volumeSnapshotClassName: z.string().optional(),
    source: z.strictObject({ persistentVolumeClaimName: z.string() }),
  }),
});

/** Without a namespace in `dataSourceRef`, and without a selector or `dataSource`. */
const newClaim = z.object({
  spec: z.strictObject({
    accessModes: z.array(z.string()),
    storageClassName: z.string().optional(),
    volumeAttributesClassName: z.string().optional(),
    volumeMode: z.string().optional(),
    resources: z.looseObject({}),
    volumeName: parameterSchemas.objectName.optional(),
    dataSourceRef: z
      .strictObject({
        apiGroup: z.literal('snapshot.storage.k8s.io'),
        kind: z.literal('VolumeSnapshot'),
        name: parameterSchemas.objectName,
      })
      .optional(),
  }),
});

const finalizers = z.array(z.string());

const claimPatch = z.union([
  z.strictObject({
    metadata: z.strictObject({
      labels: texts,
      annotations: z
        .record(
          z.string().refine(key => !key.includes('kubernetes.io/')),
          z.string(),
        )
        .optional(),
      managedFields: z.array(z.looseObject({})).optional(),
    }),
  }),
  z.strictObject({
    metadata: z.strictObject({ resourceVersion: z.string(), finalizers }),
  }),
  z.strictObject({
    spec: z.strictObject({ volumeAttributesClassName: z.string() }),
  }),
]);

const anyObject = z.looseObject({});

/** It mounts PVCs, so it must be unable to run anything: no other command, not even in a probe, no hook, and no mount over its command. */
const stagingPod = z.object({
  metadata: z.object({
    labels: z.object({ [SNAPSHOT_KEYS.staging]: z.string() }),
  }),
  spec: z.strictObject({
    ...Object.fromEntries(POD_FIELDS.map(it => [it, z.unknown().optional()])),
    enableServiceLinks: z.literal(false).optional(),
    schedulerName: z.string().optional(),
    affinity: anyObject,
    automountServiceAccountToken: z.literal(false),
    terminationGracePeriodSeconds: z.number(),
    containers: z.tuple([
      z.strictObject({
        name: z.string(),
        image: z.string(),
        imagePullPolicy: z.literal('Never'),
        command: z.tuple([z.literal(STAGING_COMMAND)]),
        ...Object.fromEntries(
          Object.entries(harmlessProbes(STAGING_COMMAND)).map(
            ([name, probe]) => [
              name,
              z.custom(it => isDeepStrictEqual(it, probe)).optional(),
            ],
          ),
        ),
        resources: anyObject,
        securityContext: z.looseObject({
          allowPrivilegeEscalation: z.literal(false),
        }),
        volumeMounts: z.array(
          z.strictObject({
            name: z.string(),
            mountPath: z.string().regex(/^\/volume-\d+$/),
            readOnly: z.literal(true),
          }),
        ),
        volumeDevices: z.array(anyObject),
      }),
    ]),
    volumes: z
      .array(
        z.strictObject({
          name: z.string(),
          persistentVolumeClaim: z.strictObject({
            claimName: parameterSchemas.objectName.refine(name =>
              parseAsideClaim(name)?.set.startsWith('staged-'),
            ),
          }),
        }),
      )
      .min(1)
      .max(64),
  }),
});

/** `claimRef` has no namespace, so the volume stays in its own. */
const volumePatch = z.strictObject({
  metadata: z.strictObject({ resourceVersion: z.string() }),
  spec: z.strictObject({
    persistentVolumeReclaimPolicy: z.literal('Retain'),
    claimRef: z.strictObject({
      name: z.string(),
      uid: z.null(),
      resourceVersion: z.null(),
    }),
  }),
});

function foreignFinalizers(object: unknown): string | undefined {
  const { data } = z
    .object({ metadata: z.object({ finalizers: finalizers.default([]) }) })
    .safeParse(object);
  return data?.metadata.finalizers
    .filter(it => it !== SNAPSHOT_KEYS.finalizer)
    .join();
}

/** The PVCs whose data a write touches. `undefined` stands for an object that must not be used. */
async function claimsTouchedBy(
  write: AppWrite,
  read: Read,
): Promise<Array<string | undefined>> {
  const { app, verb, resource, name, namespace, body } = write;
  const snapshotNamed = async (it: string) =>
    projectObject('volumesnapshots', await read('volumesnapshots', it));
  const volumeNamed = async (it: string) => {
    const volume = projectObject(
      'persistentvolumes',
      await read('persistentvolumes', it),
    );
    return volume?.claim?.namespace === namespace ? volume : undefined;
  };
  switch (`${verb} ${resource}`) {
    case 'create pods':
      if (isCopyPod(body))
        return Promise.all(
          requireCopyOf(await read('statefulsets', app), body, write).map(
            async it => (await snapshotNamed(it))?.claim,
          ),
        );
      return requireOnly(stagingPod, body, 'staging pod').spec.volumes.map(
        it => it.persistentVolumeClaim.claimName,
      );
    case 'create volumesnapshots':
      return [
        requireOnly(newSnapshot, body, 'VolumeSnapshot').spec.source
          .persistentVolumeClaimName,
      ];
    case 'delete volumesnapshots': {
      const snapshot = await snapshotNamed(name);
      return [snapshot?.set && snapshot.claim];
    }
    case 'create persistentvolumeclaims': {
      const { volumeName, dataSourceRef } = requireOnly(
        newClaim,
        body,
        'PVC',
      ).spec;
      return [
        name,
        ...(volumeName ? [(await volumeNamed(volumeName))?.claim?.name] : []),
        ...(dataSourceRef
          ? [(await snapshotNamed(dataSourceRef.name))?.claim]
          : []),
      ];
    }
    case 'patch persistentvolumeclaims': {
      const patch = requireOnly(claimPatch, body, 'patch of a PVC');
      const keepsOthers =
        !('metadata' in patch && 'finalizers' in patch.metadata) ||
        foreignFinalizers(body) ===
          foreignFinalizers(await read(resource, name));
      return [keepsOthers ? name : undefined];
    }
    case 'patch persistentvolumes': {
      const { claimRef } = requireOnly(
        volumePatch,
        body,
        'patch of a PersistentVolume',
      ).spec;
      const volume = await volumeNamed(name);
      return [
        claimRef.name,
        volume?.phase === 'Bound' ? undefined : volume?.claim?.name,
      ];
    }
    default:
      return [undefined];
  }
}

async function isOwnClaim(
  claim: string,
  write: AppWrite,
  read: Read,
): Promise<boolean> {
  const { app, resource } = write;
  if (!claim) return false;
  const set = projectObject('statefulsets', await read('statefulsets', app));
  const stem = /^(.+)-\d+$/.exec(claim)?.[1];
  // A restore must be able to clean up after its StatefulSet was deleted.
  if (!set)
    return (
      resource.startsWith('persistentvolume') &&
      stem?.endsWith(`-${app}`) === true
    );
  if (namedClaims(set).includes(claim)) return true;
  if (!set.claimTemplates.some(it => `${it.name}-${app}` === stem))
    return false;
  // `data-a-b-0` fits both template `data` of `a-b` and template `data-a` of `b`.
  const labels =
    projectObject(
      'persistentvolumeclaims',
      await read('persistentvolumeclaims', claim),
    )?.labels ?? {};
  return Object.entries(set.matchLabels).every(
    ([key, value]) => (labels[key] ?? value) === value,
  );
}

function requireUnselected(set: unknown, pod: unknown): void {
  const { labels = {} } = requireOnly(isolatedPod, pod, 'pod').metadata;
  const facts = projectObject('statefulsets', set);
  // No label keeps a pod from a selector that only excludes.
  if (facts && matchesLabels(facts, labels) && !matchesLabels(facts, {}))
    throw new InputError(
      `The gateway does not create a pod that StatefulSet ${facts.name} selects.`,
    );
}

/**
 * Throws `InputError` unless the snapshot, the PersistentVolume and the PVC of a
 * write all belong to one PVC of the app. A staging pod or a copy may mount several. It trusts
 * only the cluster.
 */
export async function requireOwnVolume(
  write: AppWrite,
  read: Read,
): Promise<void> {
  const { app, verb, resource, name } = write;
  if (verb === 'create' && resource === 'pods') {
    const set = await read('statefulsets', app);
    requireUnselected(set, write.body);
    if (isConfigCheck(write.body)) {
      requireConfigCheckOf(set, write.body);
      return;
    }
  }
  if (resource === 'persistentvolumes' && freesVolume(write.body)) {
    await requireTestVolume(write, read);
    return;
  }
  const claims = new Set(
    (await claimsTouchedBy(write, read)).map(originOfClaim),
  );
  const owned = await Promise.all(
    [...claims].map(it => isOwnClaim(it, write, read)),
  );
  if (owned.every(Boolean) && (claims.size === 1 || resource === 'pods'))
    return;
  throw new InputError(
    `The gateway does not ${verb} ${resource} ${name}: the change reaches beyond one volume of StatefulSet ${app}, or to what another tool owns.`,
  );
}
