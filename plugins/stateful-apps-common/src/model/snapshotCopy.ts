import { ClaimFacts } from './facts';

/** A pod that mounts one replica's data from a snapshot, beside the running app. @public */
export interface SnapshotCopyView {
  pod: string;
  /** The set or VolumeSnapshot that it has the data of. */
  snapshot: string;
  ordinal: number;
  /** That of its PVCs. The pod starts once they are `provisioned` and its image is pulled. */
  state: 'provisioning' | 'provisioned' | 'deleting';
  /** What its recent events report against it, such as an image that cannot be pulled. */
  problem?: string;
  /** When the backend deletes it, if repairs are enabled in its namespace. */
  expiresAt: string;
  /** Opens a shell in it. */
  command: string;
}

/** The metadata of a copy's pod and of its PVCs. @internal */
export const COPY_KEYS = {
  /** A label, whose value is the app's name. */
  of: 'stateful-apps.io/copy-of',
  snapshot: 'stateful-apps.io/copy-snapshot',
  ordinal: 'stateful-apps.io/copy-ordinal',
} as const;

/** @internal */
export const COPY_SECONDS = 24 * 60 * 60;

/** What the gateway requires of a copy's pod. @internal */
export const COPY_POD = {
  command: ['sleep', String(COPY_SECONDS)],
  /** A member that is started in the copy would find its live peers by name. */
  dns: { dnsPolicy: 'None', dnsConfig: { nameservers: ['127.0.0.1'] } },
  /** The emptyDir, for sockets and dumps. */
  scratch: { name: 'copy-tmp', mountPath: '/tmp' },
  /** Has the volumes that cannot be at the app's paths. */
  otherVolumes: '/volumes',
  /** Those with which root reads another user's files, and becomes that user. */
  capabilities: ['CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'SETGID', 'SETUID'],
} as const;

/** @internal */
export function copyPodName(app: string): string {
  return `${app}-copy`;
}

/** The app whose copy a PVC belongs to. @internal */
export function copiedAppOf({ labels, owner }: ClaimFacts): string | undefined {
  const app = labels[COPY_KEYS.of];
  return app && owner?.kind === 'Pod' && owner.name === copyPodName(app)
    ? app
    : undefined;
}

/** When the copy that has this PVC expires, in milliseconds since the epoch. @internal */
export function copyExpiryOf({ creationTimestamp }: ClaimFacts): number {
  return (Date.parse(creationTimestamp ?? '') || 0) + COPY_SECONDS * 1000;
}

/** Reads `statefulApps.snapshots.copyImage`. @internal */
export function parseCopyImage(snapshots: unknown): string | undefined {
  const { copyImage } = (snapshots ?? {}) as { copyImage?: unknown };
  return (typeof copyImage === 'string' && copyImage.trim()) || undefined;
}
