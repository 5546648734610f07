import { join } from 'node:path';

/** A Kubernetes object as the API server returned it. */
export interface RecordedObject {
  apiVersion: string;
  kind: string;
  metadata: {
    name: string;
    namespace?: string;
    uid: string;
    resourceVersion: string;
    creationTimestamp: string;
    labels?: Record<string, string>;
    [field: string]: any;
  };
  [field: string]: any;
}

/** One app of a real cluster with all its objects, written by `recording/record.ts`. */
export interface Recorded {
  /** By resource. Copied for each app. */
  perApp: Record<string, RecordedObject[]>;
  /** By resource. Exists once in the cluster. */
  perCluster: Record<string, RecordedObject[]>;
  /** Each Consul server's responses, by pod and path. */
  answers: Record<string, Record<string, string>>;
}

export const RECORDED_FILE = join(__dirname, 'recorded.json');
