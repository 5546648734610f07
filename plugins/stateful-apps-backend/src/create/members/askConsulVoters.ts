import { ConsulVotersView } from '@stateful-apps/backstage-plugin-common';
import { runOnServer, ServerCommandRequest } from '../consulMembers';
import { parseVoters } from './parseVoters';

/** Who votes, by `consul operator raft list-peers`; see {@link runOnServer}. */
export async function fetchConsulVoters(
  question: ServerCommandRequest,
): Promise<ConsulVotersView> {
  const { answer: voters, pod } = await runOnServer(
    question,
    'consul-raft-peers',
    parseVoters,
  );
  return { voters, pod };
}
