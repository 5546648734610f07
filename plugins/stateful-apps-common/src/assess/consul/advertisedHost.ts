import { ServerView } from './ServerView.part';

/** The host by which the other servers reach a server: its pod's IP, or that of a node or Service. @internal */
export function advertisedHost({
  slot,
  probe,
}: ServerView): string | undefined {
  const { address, nodeId, members } = probe;
  return (
    address ??
    members?.find(member => nodeId && member.nodeId === nodeId)?.address ??
    slot.pod?.podIP
  );
}
