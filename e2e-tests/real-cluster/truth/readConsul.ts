import { Kubectl } from '../cluster/Kubectl';
import {
  ConsulTruth,
  MemberLine,
  parseLastContact,
  parseLastTerm,
  parseMembers,
  parsePeers,
} from './ConsulTruth';

const END = '== end\n';
/**
 * One command, because each kubectl start takes CPU from the system under test.
 */
const ASK = `consul members -detailed; printf '${END}'; consul info`;
const ASK_PEERS = `printf '${END}'; consul operator raft list-peers`;

/**
 * Queries servers with Consul's CLI: all of them for the members, and the first
 * that knows a leader for the Raft configuration.
 */
export async function readConsul(
  kubectl: Kubectl,
  namespace: string,
  pods: string[],
): Promise<ConsulTruth> {
  const complaints: string[] = [];
  const asked: string[] = [];
  const views: MemberLine[][] = [];
  let peers: ConsulTruth['peers'] | undefined;
  const lastTerms: ConsulTruth['lastTerms'] = new Map();
  const lastContacts: ConsulTruth['lastContacts'] = new Map();
  for (const pod of pods) {
    const command = ['sh', '-c', peers ? ASK : `${ASK}; ${ASK_PEERS}`];
    const answer = await kubectl.exec(namespace, pod, command);
    const [members = '', info = '', list = ''] = answer.stdout.split(END);
    if (answer.stderr) complaints.push(`${pod}: ${answer.stderr.trim()}`);
    if (members.trim()) {
      asked.push(pod);
      views.push(parseMembers(members, pod));
    }
    const term = parseLastTerm(info);
    if (term !== undefined) lastTerms.set(pod, term);
    const contact = parseLastContact(info);
    if (contact !== undefined) lastContacts.set(pod, contact);
    if (!peers && list.trim()) peers = parsePeers(list);
  }
  if (!views.length || !peers) {
    throw new Error(`Consul has no leader.\n${complaints.join('\n')}`);
  }
  return { asked, members: merge(views), peers, lastTerms, lastContacts };
}

/** One line for each member, with what every server says of it. */
function merge(views: MemberLine[][]): MemberLine[] {
  const merged = new Map<string, MemberLine>();
  for (const line of views.flat()) {
    const known = merged.get(line.name);
    if (known) {
      known.statuses.push(...line.statuses);
      known.aliveTo.push(...line.aliveTo);
    } else merged.set(line.name, line);
  }
  return [...merged.values()];
}
