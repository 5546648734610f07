import { ObjectFacts } from './facts';

export interface ServiceFacts extends ObjectFacts {
  headless: boolean;
  /** `.spec.type`. Absent if it is `ClusterIP`. */
  type?: string;
  selector: Readonly<Record<string, string>>;
  publishNotReadyAddresses: boolean;
  ports: Array<{ name?: string; port: number; targetPort?: string }>;
}

export interface EndpointSliceFacts extends ObjectFacts {
  /** `kubernetes.io/service-name`. */
  serviceName?: string;
  endpoints: Array<{
    addresses: string[];
    hostname?: string;
    ready: boolean;
    targetPod?: string;
  }>;
}
