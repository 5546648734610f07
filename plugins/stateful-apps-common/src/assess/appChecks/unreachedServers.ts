import { AssessContext } from '../context/AssessContext';

/** A server that may run on, as nobody could end it. @internal */
export interface UnreachableServer {
  name: string;
  /** Its machine, which does not answer. */
  node: string;
}

/** Servers that raft once had whose pods are gone, and whose kubelets have not heard of it. @internal */
export function unreachableServers({
  inputs,
  nodes,
}: AssessContext): UnreachableServer[] {
  const incarnations = [
    ...inputs.history.map(({ from }) => from),
    ...Object.values(inputs.incarnations ?? {}),
  ];
  return (inputs.raft?.servers ?? []).flatMap(({ nodeId, node: name }) => {
    const last = incarnations.findLast(item => item.nodeId === nodeId);
    const node = nodes.get(last?.nodeName ?? '');
    return node && node.ready !== 'True' ? [{ name, node: node.name }] : [];
  });
}
