import { isDeepStrictEqual } from 'node:util';
import { InputError } from '@backstage/errors';
import {
  configCheckSpec,
  LABEL_RESCUE,
  NO_SIDECARS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod';

const configCheckPod = z.object({
  metadata: z.object({
    labels: z.object({ [LABEL_RESCUE]: z.string() }),
    annotations: z.object(
      Object.fromEntries(
        Object.entries(NO_SIDECARS).map(([key, value]) => [
          key,
          z.literal(value),
        ]),
      ),
    ),
  }),
  spec: z.looseObject({
    containers: z.tuple([
      z.looseObject({ name: z.string(), image: z.string() }),
    ]),
  }),
});

/** Whether a pod claims to test an image with an app's configuration. */
export function isConfigCheck(pod: unknown): boolean {
  return configCheckPod.safeParse(pod).success;
}

/**
 * That pod reads the app's Secrets. Throws `InputError` unless it follows from the
 * StatefulSet in the cluster, apart from its image and pull secrets.
 */
export function requireConfigCheckOf(set: unknown, pod: unknown): void {
  const { spec } = configCheckPod.parse(pod);
  const template = (
    set as
      | { spec: { template: { spec: Parameters<typeof configCheckSpec>[0] } } }
      | undefined
  )?.spec.template.spec;
  const expected = template && configCheckSpec(template, spec.containers[0]);
  if (
    expected &&
    isDeepStrictEqual(
      spec,
      JSON.parse(
        JSON.stringify({
          ...expected,
          imagePullSecrets: spec.imagePullSecrets,
        }),
      ),
    )
  )
    return;
  throw new InputError(
    "The gateway does not create this pod: it differs from the StatefulSet's current pod template.",
  );
}
