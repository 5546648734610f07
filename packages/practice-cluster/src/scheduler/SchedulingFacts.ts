import { KubeObject } from '../types';

/** What the scheduler knows when it looks at a node. */
export interface SchedulingFacts {
  pod: KubeObject;
  /** Pods that have a node and have not ended. */
  placed: readonly KubeObject[];
  nodes: readonly KubeObject[];
  /** Volumes that the pod's PVCs are bound to. */
  volumes: readonly KubeObject[];
  /** Node that one of the pod's PVCs was promised to. */
  selectedNode?: string;
}

/** Why a pod cannot run on a node, in the scheduler's words; undefined when it can. */
export interface NodeRefusal {
  reasons: readonly string[];
  /** Whether evicting others could help. */
  resolvable: boolean;
}
