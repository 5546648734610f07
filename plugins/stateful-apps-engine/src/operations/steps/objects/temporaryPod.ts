import type { PodSpec } from 'kubernetes-types/core/v1';
import { ObjectMetadata } from '../../../common';
import { KnownApp, ownMetadata } from './ownMetadata';

/** The manifest of a pod that an operation creates, and deletes again. */
export interface TemporaryPod {
  apiVersion: 'v1';
  kind: 'Pod';
  metadata: ObjectMetadata & { name: string; namespace?: string };
  spec: PodSpec;
}

/** @param labels - Those by which the operation recognizes its pod. */
export function temporaryPod(
  app: KnownApp,
  name: string,
  labels: Record<string, string>,
  spec: PodSpec,
): TemporaryPod {
  const { namespace } = app.statefulSet;
  const metadata = {
    name,
    namespace,
    ...ownMetadata(app, 'pod', { own: { labels } }),
  };
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec };
}
