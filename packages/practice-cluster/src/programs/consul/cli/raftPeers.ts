import { ProcessContext } from '../../Command';
import { change } from './change';
import { ClientSettings } from './ClientSettings';
import { valueOf } from './valueOf';

/** `consul operator raft remove-peer -id=ID` or `-address=ADDRESS`. */
export function removePeer(
  context: ProcessContext,
  args: readonly string[],
  settings: ClientSettings,
) {
  const id = valueOf(args, 'id');
  const address = valueOf(args, 'address');
  const query = id ? `id=${id}` : `address=${address}`;
  const path = `/v1/operator/raft/peer?${query}`;
  const failure = 'Error removing peer';
  const what = id ? `id "${id}"` : `address "${address}"`;
  const done = `Removed peer with ${what}\n`;
  change(context, settings, { method: 'DELETE', path, failure }, done);
}

/** `consul operator raft transfer-leader [-id=ID]`. */
export function transferLeader(
  context: ProcessContext,
  args: readonly string[],
  settings: ClientSettings,
) {
  const id = valueOf(args, 'id');
  const path = `/v1/operator/raft/transfer-leader${id ? `?id=${id}` : ''}`;
  const failure = 'Error transfering leadership: Failed to transfer leadership';
  change(context, settings, { method: 'POST', path, failure }, 'Success\n');
}
