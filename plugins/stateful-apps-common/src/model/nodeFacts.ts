import { ObjectFacts } from './facts';

export interface NodeFacts extends ObjectFacts {
  labels?: Readonly<Record<string, string>>;
  hostname?: string;
  zone?: string;
  region?: string;
  ready: 'True' | 'False' | 'Unknown';
  readySince?: string;
  unschedulable: boolean;
  /** `spec.providerID`, which names the cloud's instance. */
  providerId?: string;
  /** Set for CRI-O, which mounts nothing over an image's `VOLUME`. */
  ignoresImageVolumes?: true;
  /** In cores and bytes. */
  allocatable?: { cpu?: number; memory?: number };
  /** The minor version of its kubelet, such as 34. */
  kubeletMinor?: number;
  taints: Array<{ key: string; value?: string; effect: string }>;
}
