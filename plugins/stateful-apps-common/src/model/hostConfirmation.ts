import { RepairRequest } from './generated/repairRequest';

/** A host that may still run a pod, until someone confirms that it is off. @public */
export interface UnconfirmedHost {
  /** `node@outage`, which names the host in this outage only. */
  id: string;
  /** The name of its Node. */
  node: string;
  /** The Node's `spec.providerID` when it was last seen, which names the cloud's instance. */
  providerId?: string;
}

/** Body of `POST /apps/{cluster}/{namespace}/{name}/host-confirmations`. @public */
export interface HostConfirmation {
  /** The request whose plan lists the hosts. */
  request: RepairRequest;
  /** The `id` of each host, as the plan showed it. */
  hosts: string[];
  /** The node name of each host, typed by the user. */
  names: string[];
}

/** Response of that request. @public */
export interface ConfirmedHosts {
  hosts: UnconfirmedHost[];
}
