import { RaftMark } from '@stateful-apps/backstage-plugin-common';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { planRepair } from '@stateful-apps/engine/operations';
import { LOST_IDS, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { planIdOf } from './admission';

const inputs = quorumLostInputs();

const SERVERS = [
  { nodeId: LOST_IDS[1], node: 'consul-1', address: '10.244.2.9:8300' },
  { nodeId: LOST_IDS[2], node: 'consul-2', address: '10.244.1.10:8300' },
].map(server => ({ ...server, voter: true }));

/** The plan ID of a replica with this knowledge of the lost servers. */
function idOf(
  mark: Partial<RaftMark> = {},
  changes: Partial<AppInputs> = {},
  servers = SERVERS,
): string {
  const highest: RaftMark = {
    lastTerm: 2,
    lastIndex: 43,
    nodeId: LOST_IDS[1],
    ordinal: 1,
    at: '2026-11-22T14:35:12.345Z',
    ...mark,
  };
  const raft = { highest, servers };
  return planIdOf(planRepair({ ...inputs, raft, ...changes })!);
}

describe('the ID of a plan', () => {
  it('is the same on every replica, whatever each saw last', () => {
    const later = { lastIndex: 47, at: '2026-11-22T14:35:20.001Z' };
    expect(idOf(later)).toBe(idOf());
    expect(idOf(later, {}, [...SERVERS].reverse())).toBe(idOf());
  });

  it('changes if a greater loss must be accepted', () => {
    expect(idOf({ lastTerm: 3 })).not.toBe(idOf());
    const open = { ...inputs.service!, name: 'consul-dns', headless: true };
    expect(idOf({}, { services: [open] })).not.toBe(idOf());
  });

  const base = { ...planRepair(inputs), strategy: undefined };
  const idWith = (action, loss?, sentence = 'Do it.') =>
    planIdOf({
      ...base,
      loss,
      steps: [{ sentence, expects: sentence, commands: ['true'], action }],
    });

  it('does not change when text is reworded', () => {
    const loss = { atLeast: 0, replicas: ['consul-1'], hasOtherCopy: true };
    for (const action of [{ type: 'verify' }, undefined]) {
      expect(idWith(action, { ...loss, sentence: 'Gone.' }, 'One.')).toBe(
        idWith(action, { ...loss, sentence: 'Deleted.' }, 'Two.'),
      );
    }
  });

  it('changes with the facts behind the loss of a maintenance operation', () => {
    const loss = { atLeast: 0, replicas: ['consul-1'], hasOtherCopy: true };
    const ids = [
      undefined,
      loss,
      { ...loss, hasOtherCopy: false },
      { ...loss, replicas: ['consul-1', 'consul-2'] },
    ].map(it => idWith({ type: 'verify' }, it));
    expect(new Set(ids).size).toBe(4);
  });

  it('covers every field of an action type that it does not know', () => {
    const action = { type: 'new', keys: ['a', 'b'], restartedAt: '1' };
    const ids = [
      action,
      { ...action, keys: ['b', 'a'] },
      { ...action, restartedAt: '2' },
      { ...action, nested: { sentence: 'x' } },
    ].map(it => idWith(it));
    expect(new Set(ids).size).toBe(4);
  });

  it('ignores the time at which a restart was planned', () => {
    const restart = (restartedAt, from) =>
      idWith({ type: 'change-set', change: { restartedAt, from } });
    expect(restart('1', 'a')).toBe(restart('2', 'a'));
    expect(restart('1', 'a')).not.toBe(restart('1', 'b'));
  });
});
