import {
  answering,
  NEW_PEERS,
  oneLeft,
} from '../../__testUtils__/rejectedTokens';
import { assessConsul } from '../../status/consul/assessConsul';
import { createContext } from '../../status/createContext';
import { findHiddenSurvivor } from './hiddenSurvivor';

function findAfter(change) {
  const inputs = oneLeft();
  change(inputs);
  const context = createContext(inputs);
  return findHiddenSurvivor(context, assessConsul(context).views);
}

describe('a survivor that cannot check tokens', () => {
  it('is identified by its recorded PVC', () => {
    expect(findAfter(() => {}).record.node).toBe('consul-persistent-0');
  });

  it.each([
    ['its request for the leader failed', { leader: undefined }, 0],
    ['another server has a leader', { leader: NEW_PEERS[1] }, 1],
    [
      'RBAC hides another server',
      {
        leader: undefined,
        peers: undefined,
        errors: [{ kind: 'forbidden', endpoint: '', message: '' }],
      },
      1,
    ],
  ])('is not assumed if %s', (_, probe, ordinal) => {
    expect(findAfter(it => answering(it, probe, [ordinal]))).toEqual({});
  });

  it.each([
    [
      'another server has a log but no peers',
      'cannot be compared',
      it => answering(it, { raft: { lastLogIndex: 1 } }, [1]),
    ],
    ['the record lacks it', 'no record', it => (it.raft.servers = [])],
    [
      'its data directory is unknown',
      'not known to be on a PVC',
      it => delete it.statefulSet.app.data,
    ],
    ['its PVC is missing', 'not known to be on a PVC', it => it.claims.shift()],
  ])('is refused if %s', (_, cause, change) => {
    expect(findAfter(change)).toEqual({
      refusal: expect.stringContaining(cause),
    });
  });
});
