import { Evidence, GuardResult, UnconfirmedHost } from '../../../common';
import { AssessContext } from '../../../status/context';
import { evidence } from '../../../status/evidence';
import { outageOf } from '../../../status/hostsOff';
import { hostOffCommand, hostOffEvidence } from '../confirmations';

/**
 * The taint that tells Kubernetes a node is shut down. It is shown as evidence
 * only.
 */
const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

/** A host whose Node is not ready or was deleted. */
export interface LostHost {
  /**
   * The user who confirmed that it is permanently off, which the plugin cannot
   * detect.
   */
  saidBy?: string;
  evidence: Evidence[];
  /** Its state, as the rest of a sentence that begins with its name. */
  condition: string;
  host: UnconfirmedHost;
}

/** The record of the pod comes first, because it outlasts the Node. */
function providerIdOf(
  { inputs, nodes }: AssessContext,
  name: string,
  podUid: string,
): string | undefined {
  const record = [
    ...Object.values(inputs.incarnations ?? {}),
    ...inputs.history.map(({ from }) => from),
  ].find(it => it.podUid === podUid);
  return record?.providerId ?? nodes.get(name)?.providerId;
}

/**
 * Looks for a host-off confirmation for this outage.
 *
 * @param podUid - The UID of the pod that it ran.
 */
export function findLostHost(
  context: AssessContext,
  name: string,
  podUid: string,
): LostHost {
  const node = context.nodes.get(name);
  const { outage, confirmation } = outageOf(context, name, podUid);
  const taint = node?.taints.find(({ key }) => key === OUT_OF_SERVICE);
  const object = `Node/${name}`;
  const providerId = providerIdOf(context, name, podUid);
  return {
    ...(confirmation && { saidBy: confirmation.who }),
    evidence: [
      evidence(
        object,
        'status.conditions[Ready]',
        node?.ready ?? 'Node not found',
        node?.readySince,
      ),
      ...(providerId ? [evidence(object, 'spec.providerID', providerId)] : []),
      ...(taint ? [evidence(object, 'spec.taints', taint.key)] : []),
      ...(confirmation ? [hostOffEvidence(context, confirmation)] : []),
    ],
    condition: node ? 'is unreachable' : 'no longer exists in Kubernetes',
    host: {
      id: `${name}@${outage}`,
      node: name,
      ...(providerId && { providerId }),
    },
  };
}

/** The part of a failed precheck that asks for all confirmations at once. */
export function askToConfirm(
  context: AssessContext,
  found: readonly UnconfirmedHost[],
): Required<Pick<GuardResult, 'sentence' | 'command' | 'hosts'>> {
  const hosts = [...new Map(found.map(it => [it.id, it])).values()];
  const isOne = hosts.every(it => it.node === hosts[0].node);
  return {
    sentence: `Make sure that ${isOne ? 'the' : 'each'} host is permanently off. Then an administrator confirms that in this plan, or you run the command.`,
    command: hostOffCommand(
      context,
      hosts.map(({ id }) => id),
    ),
    hosts,
  };
}
