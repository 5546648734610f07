import { isDeepStrictEqual } from 'node:util';
import {
  COPY_KEYS,
  COPY_POD,
  COPY_SECONDS,
  copyPodName,
  harmlessProbes,
  POD_FIELDS,
  projectObject,
  repositoryOf,
  TEST_ENGINES,
  TEST_FILES,
  TEST_KEYS,
  TEST_SECONDS,
  testIdIn,
  testPodName,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod';
import { parameterSchemas } from '../http/parameters';
import { requireOnly } from './objectWrite';

const anyObject = z.looseObject({});
const texts = z.record(z.string(), z.string()).optional();
const optional = (keys: readonly string[]) =>
  Object.fromEntries(keys.map(it => [it, z.unknown().optional()]));
const exactly = (values: object) =>
  Object.fromEntries(
    Object.entries(values).map(([key, value]) => [
      key,
      z.custom(it => isDeepStrictEqual(it, value), "must be the plugin's own"),
    ]),
  );
const oneOf = (values: unknown[], what: string) =>
  z.string().refine(it => values.includes(it), `must be ${what}`);

const labelled = (key: string) =>
  z.object({ metadata: z.object({ labels: z.object({ [key]: z.string() }) }) });

const testPod = z.object({
  metadata: z.object({
    name: z.string(),
    annotations: z.object({ [TEST_KEYS.paths]: z.string() }),
  }),
});

const template = z.object({
  spec: z.object({
    template: z.object({
      spec: z.object({ containers: z.array(z.object({ image: z.string() })) }),
    }),
  }),
});

/** Without a volume name, a selector or another namespace, a PVC gets only the data of its snapshot. */
const claimTemplate = z.strictObject({
  metadata: z.strictObject({ labels: texts, annotations: texts }),
  spec: z.strictObject({
    accessModes: z.array(z.string()),
    ...optional([
      'storageClassName',
      'volumeAttributesClassName',
      'volumeMode',
    ]),
    resources: anyObject,
    dataSourceRef: z.strictObject({
      apiGroup: z.literal('snapshot.storage.k8s.io'),
      kind: z.literal('VolumeSnapshot'),
      name: parameterSchemas.objectName,
    }),
  }),
});

/** Whether it is the pod of a copy or of a restore test. */
export function isCopyPod(pod: unknown): boolean {
  return [COPY_KEYS.of, TEST_KEYS.of].some(
    key => labelled(key).safeParse(pod).success,
  );
}

/** What a pod may be called and may run: only `sleep`, or one engine's script on the paths that it names. */
function purposeOf(pod: unknown, app: string) {
  if (!labelled(TEST_KEYS.of).safeParse(pod).success)
    return {
      label: COPY_KEYS.of,
      name: copyPodName(app),
      commands: [COPY_POD.command],
      fields: { activeDeadlineSeconds: COPY_SECONDS },
    };
  const { name, annotations } = requireOnly(testPod, pod, 'test').metadata;
  // An absolute path cannot be taken for an option.
  const data = requireOnly(
    z.array(z.string().startsWith('/')).min(1).max(65),
    annotations[TEST_KEYS.paths].split('\n'),
    'list of paths',
  );
  return {
    label: TEST_KEYS.of,
    name: testPodName(app, testIdIn(name) ?? '<id>'),
    commands: Object.values(TEST_ENGINES).map(it =>
      it.command({ ...TEST_FILES, data }),
    ),
    fields: { activeDeadlineSeconds: TEST_SECONDS, restartPolicy: 'Never' },
  };
}

/**
 * Throws `InputError` unless the pod only sleeps or runs a test, in a version of the app's image or in
 * `copyImage`, on volumes that are filled from snapshots. It has no environment,
 * Secret or token, and no mount that could replace its command.
 *
 * @returns the names of those snapshots.
 */
export function requireCopyOf(
  set: unknown,
  pod: unknown,
  { app, copyImage }: { app: string; copyImage?: string },
): string[] {
  const {
    claimTemplates = [],
    templateVolumes = [],
    templateMounts = [],
  } = projectObject('statefulsets', set) ?? {};
  const { containers = [] } =
    template.safeParse(set).data?.spec.template.spec ?? {};
  const { label, name, commands, fields } = purposeOf(pod, app);
  const { dns, scratch, otherVolumes, capabilities } = COPY_POD;
  const names = [...claimTemplates, ...templateVolumes].map(it => it.name);
  const path = oneOf(
    [
      ...templateMounts.map(it => it.mountPath),
      ...names.map(it => `${otherVolumes}/${it}`),
      scratch.mountPath,
    ],
    'a path of the app',
  );
  const container = z.strictObject({
    name: z.string(),
    // A snapshot can be from before an upgrade.
    image: z
      .string()
      .refine(
        image =>
          image === copyImage ||
          containers.some(it => repositoryOf(it.image) === repositoryOf(image)),
        "must be a version of the app's image, or statefulApps.snapshots.copyImage",
      ),
    ...optional(['imagePullPolicy', 'resources']),
    command: z.custom(
      it => commands.some(command => isDeepStrictEqual(it, command)),
      "must be the plugin's own",
    ),
    ...exactly(harmlessProbes('true')),
    securityContext: z.strictObject({
      ...optional(['runAsUser', 'runAsGroup', 'runAsNonRoot']),
      ...optional(['seLinuxOptions', 'seccompProfile', 'appArmorProfile']),
      readOnlyRootFilesystem: z.boolean().optional(),
      allowPrivilegeEscalation: z.literal(false),
      capabilities: z
        .strictObject({
          drop: z.array(z.string()).optional(),
          add: z.array(z.enum(capabilities)),
        })
        .optional(),
    }),
    volumeMounts: z.array(
      z.strictObject({
        name: z.string(),
        mountPath: path,
        subPath: z.string().optional(),
      }),
    ),
    volumeDevices: z.array(
      z.strictObject({ name: z.string(), devicePath: path }),
    ),
  });
  const volume = z.union([
    z.strictObject({
      name: oneOf(names, 'a volume of the app'),
      ephemeral: z.strictObject({ volumeClaimTemplate: claimTemplate }),
    }),
    z.strictObject({ name: z.literal(scratch.name), emptyDir: anyObject }),
  ]);
  const schema = z.object({
    metadata: z.object({
      name: z.literal(name),
      labels: z.object({ [label]: z.literal(app) }),
    }),
    spec: z.strictObject({
      ...optional([...POD_FIELDS, 'schedulerName', 'affinity']),
      ...exactly({
        ...dns,
        ...fields,
        automountServiceAccountToken: false,
        enableServiceLinks: false,
      }),
      terminationGracePeriodSeconds: z.number(),
      containers: z.tuple([container]),
      volumes: z.array(volume).max(64),
    }),
  });
  return requireOnly(schema, pod, 'copy').spec.volumes.flatMap(it =>
    'ephemeral' in it
      ? it.ephemeral.volumeClaimTemplate.spec.dataSourceRef.name
      : [],
  );
}
