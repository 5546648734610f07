import { QuorumView } from '../../model';

/** A count of voters, and whether more are gone than writes allow. @internal */
export interface QuorumCount {
  view: QuorumView & { voters: number; aliveVoters: number; needed: number };
  lost: boolean;
}

function sentenceOf(
  { voters, aliveVoters, needed }: QuorumCount['view'],
  hasLeader: boolean,
  atLeast: boolean,
): string {
  if (aliveVoters < needed) {
    const are = aliveVoters === 1 ? 'is' : 'are';
    return `Writes are refused: ${aliveVoters} of ${voters} voters ${are} alive.`;
  }
  if (!hasLeader) {
    return `Writes wait: no leader is elected, ${aliveVoters} of ${voters} voters are alive.`;
  }
  const spare = aliveVoters - needed;
  if (spare === 0) return 'One more loss stops writes.';
  const servers = spare === 1 ? 'server' : 'servers';
  return atLeast
    ? `Can lose at least ${spare} more ${servers}.`
    : `Can lose ${spare} more ${servers}.`;
}

/**
 * Counts voters. One that nobody can vouch for is neither alive nor dead: where
 * the answer hangs on it, the quorum is not known.
 *
 * @param voters - of each whether it is alive, `undefined` where nobody can tell.
 * @param hasLeader - `undefined` where nobody can tell.
 * @internal
 */
export function countQuorum(
  voters: ReadonlyArray<boolean | undefined>,
  hasLeader: boolean | undefined,
): QuorumCount {
  const aliveVoters = voters.filter(Boolean).length;
  const unknown = voters.filter(alive => alive === undefined).length;
  const needed = Math.floor(voters.length / 2) + 1;
  const view = { voters: voters.length, aliveVoters, needed, sentence: '' };
  if (aliveVoters < needed && aliveVoters + unknown >= needed) {
    const sentence = `Quorum unknown: ${unknown} of ${voters.length} voters cannot be asked.`;
    return { view: { ...view, sentence }, lost: false };
  }
  if (aliveVoters >= needed && hasLeader === undefined) {
    const sentence = 'Quorum unknown: nobody can tell whether a server leads.';
    return { view: { ...view, sentence }, lost: false };
  }
  return {
    view: {
      ...view,
      canLose: Math.max(aliveVoters - needed, 0),
      sentence: sentenceOf(view, hasLeader === true, unknown > 0),
    },
    lost: aliveVoters < needed,
  };
}
