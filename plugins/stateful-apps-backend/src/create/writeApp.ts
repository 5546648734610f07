import {
  AppManifests,
  AppRef,
  CreateAppResult,
  KubernetesObject,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  ObjectChange,
  ObjectRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  nameObject,
  SecretObject,
} from '@stateful-apps/backstage-plugin-common/internal';
import { CreateGateway } from '@stateful-apps/backstage-plugin-node';
import { diffObject } from '@stateful-apps/engine/create';
import { Clock } from '../lib/clock';
import { placeholderSecret, secretRef } from './secrets/objects';
import { SecretProvisioner } from './secrets/SecretProvisioner';
import { explainFailure } from './write/errors';
import {
  createOnly,
  gatewayRef,
  objectRef,
  withProtection,
} from './write/objects';
import { requireValid, requireNotAborted } from './write/preconditions';
import { writeObject } from './write/writeObject';

/** Creates a missing namespace. An existing one is never modified. */
async function writeNamespace(options: {
  gateway: CreateGateway;
  cluster: string;
  name: string;
  dryRun: boolean;
}): Promise<ObjectChange> {
  const { gateway, cluster, name, dryRun } = options;
  const namespace = {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name, labels: { [LABEL_MANAGED_BY]: MANAGED_BY } },
  };
  const object = objectRef(namespace);
  const after = await gateway.applyObject(
    gatewayRef(cluster, object),
    createOnly(namespace),
    { dryRun },
  );
  return { object, change: 'created', diff: diffObject(undefined, after) };
}

const RETRY_HINT =
  'Objects written before it remain. Repeat the request to continue, or delete the app to remove them.';
const DRY_RUN_HINT = 'Nothing was written.';

interface WriteAppOptions {
  gateway: CreateGateway;
  crypto: Crypto;
  clock: Pick<Clock, 'now'>;
  ref: AppRef;
  manifests: AppManifests;
  /** Whether the namespace must be created first. */
  namespaceMissing: boolean;
  /** Whether pods of the app may be running. */
  running: boolean;
  /**
   * The StatefulSet's resourceVersion at the preflight. Set if the change
   * replaces or removes pods.
   */
  judgedVersion?: string;
  dryRun: boolean;
  signal?: AbortSignal;
}

interface Step {
  object: ObjectRef;
  /** Receives the changes of the earlier steps. */
  write: (
    before: readonly ObjectChange[],
  ) => Promise<{ change: ObjectChange; notes: string[] }>;
}

/**
 * Writes an app's objects in order. The StatefulSet is last, so that no pod
 * starts before its dependencies exist. Stops at the first failure.
 */
export async function writeApp(
  options: WriteAppOptions,
): Promise<Omit<CreateAppResult, 'preflight'>> {
  const { dryRun, signal } = options;
  const changes: ObjectChange[] = [];
  const notes: string[] = [];
  for (const { object, write } of stepsOf(options)) {
    try {
      requireNotAborted(object, signal);
      const written = await write(changes);
      changes.push(written.change);
      notes.push(...written.notes);
    } catch (error) {
      const retryHint = dryRun ? DRY_RUN_HINT : RETRY_HINT;
      const failure = explainFailure(
        error,
        object,
        retryHint,
        !options.running,
      );
      return { dryRun, outcome: 'failed', changes, notes, failure };
    }
  }
  return { dryRun, outcome: 'done', changes, notes };
}

function stepsOf(options: WriteAppOptions): Step[] {
  const { ref, manifests, namespaceMissing, dryRun } = options;
  if (!namespaceMissing) return objectSteps(options);
  const namespace = namespaceStep(options);
  if (!dryRun) return [namespace, ...objectSteps(options)];
  // The API server refuses even a dry run in a namespace that does not exist.
  const note = `Namespace ${ref.namespace} does not exist yet, so the API server cannot dry-run objects in it. They were only validated against the Kubernetes schema.`;
  const objects = [
    ...manifests.secrets.map(placeholderSecret),
    ...manifests.objects,
  ];
  return [
    namespace,
    ...objects.map((object, index) => ({
      object: objectRef(object),
      write: async () => ({
        change: predictChange(object),
        notes: index === 0 ? [note] : [],
      }),
    })),
  ];
}

function namespaceStep(options: WriteAppOptions): Step {
  const { gateway, dryRun } = options;
  const { cluster, namespace: name } = options.ref;
  return {
    object: { apiVersion: 'v1', kind: 'Namespace', name },
    write: async () => ({
      change: await writeNamespace({ gateway, cluster, name, dryRun }),
      notes: [],
    }),
  };
}

function objectSteps(options: WriteAppOptions): Step[] {
  const { gateway, manifests, judgedVersion, dryRun } = options;
  const { cluster, name: app } = options.ref;
  const provisioner = new SecretProvisioner({ ...options, cluster, app });
  const secrets = manifests.secrets.map(need => ({
    object: secretRef(need),
    write: () => provisioner.ensure(need),
  }));
  const objects = manifests.objects.map(object => ({
    object: objectRef(object),
    write: async (before: readonly ObjectChange[]) => {
      if (dryRun && bindsNewRole(object, before)) {
        const ref = objectRef(object);
        const note = `The API server cannot dry-run ${nameObject(ref)} until its Role exists. It was only validated against the Kubernetes schema.`;
        return { change: predictChange(object), notes: [note] };
      }
      const change = await writeObject({
        gateway,
        cluster,
        app,
        object,
        dryRun,
        ...(object.kind === 'StatefulSet' && {
          resourceVersion: judgedVersion,
        }),
      });
      return { change, notes: [] };
    },
  }));
  return [...secrets, ...objects];
}

/** Predicts the change for an object that the API server cannot dry-run. */
function predictChange(object: KubernetesObject | SecretObject): ObjectChange {
  const ref = objectRef(object);
  requireValid(object, ref);
  const diff = diffObject(undefined, withProtection(object));
  return { object: ref, change: 'created', diff };
}

/**
 * The API server reads the Role to check for privilege escalation, and a
 * dry-run Role does not exist.
 */
function bindsNewRole(
  object: KubernetesObject,
  before: readonly ObjectChange[],
): boolean {
  return (
    object.kind === 'RoleBinding' &&
    before.some(
      ({ change, object: { kind, name } }) =>
        change === 'created' &&
        kind === object.roleRef.kind &&
        name === object.roleRef.name,
    )
  );
}
