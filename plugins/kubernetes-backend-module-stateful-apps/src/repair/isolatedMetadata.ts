import {
  auxiliaryValue,
  namesApp,
  requestsInjection,
} from '@stateful-apps/backstage-plugin-common/internal';
import { z } from 'zod';

const entries = z
  .record(z.string(), z.string())
  .refine(
    all => !Object.entries(all).some(it => requestsInjection(...it)),
    'must not ask for a sidecar, a Secret or a cloud identity',
  );

const owner = (apiVersion: string, kind: string) =>
  z.strictObject({
    apiVersion: z.literal(apiVersion),
    kind: z.literal(kind),
    name: z.string(),
    uid: z.string(),
  });

/** A webhook can turn metadata into the access that the pod's spec must not have. */
export const isolatedPod = z.object({
  metadata: z.object({
    labels: entries
      .refine(
        all =>
          Object.entries(all).every(
            ([key, value]) => !namesApp(key) || value === auxiliaryValue(value),
          ),
        'must not name an app',
      )
      .optional(),
    annotations: entries.optional(),
    ownerReferences: z
      .tuple([
        z.union([
          owner('apps/v1', 'StatefulSet'),
          owner('snapshot.storage.k8s.io/v1', 'VolumeSnapshot').extend({
            controller: z.literal(true),
          }),
        ]),
      ])
      .optional(),
  }),
});
