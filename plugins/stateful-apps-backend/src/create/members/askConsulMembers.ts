import { ConsulMembersView } from '@stateful-apps/backstage-plugin-common';
import { runOnServer, ServerCommandRequest } from '../consulMembers';
import { cleanLines } from './cleanLines';

/** What `consul members` prints; see {@link runOnServer}. */
export async function fetchConsulMembers(
  question: ServerCommandRequest,
): Promise<ConsulMembersView> {
  const { answer: text, pod } = await runOnServer(
    question,
    'consul-members',
    cleanLines,
  );
  return { text, pod };
}
