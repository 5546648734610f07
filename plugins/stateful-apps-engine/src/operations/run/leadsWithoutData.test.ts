import { loadFixture } from '../../__fixtures__';
import { ConsulProbe, RaftRecord } from '../../common';
import {
  onEmptyDir,
  quorumLostInputs,
} from '../__testUtils__/quorumLostInputs';
import { runOf } from '../__testUtils__/runOf';
import { leaderCondition, votersCondition } from './conditions';

const run = runOf(onEmptyDir(quorumLostInputs()));
/** None of these servers is the recovered survivor. */
const inputs = loadFixture('consul-healthy');
const [{ nodeId }] = [...inputs.probes.values()] as ConsulProbe[];
const highest = {
  lastTerm: 9,
  lastIndex: 900,
  ordinal: 0,
  at: run.approvedAt,
  nodeId: run.plan.survivors[0].nodeId,
};

function secondsLater(seconds: number): string {
  return new Date(Date.parse(run.approvedAt) + seconds * 1000).toISOString();
}

describe.each([
  ['a leader', leaderCondition],
  ['voters', votersCondition],
])('waiting for %s after a restart in place', (_what, { check }) => {
  const look = (lost: RaftRecord['lost'], [survivor] = run.plan.survivors) => {
    const plan = { ...run.plan, survivors: [survivor] };
    const raft = { highest, servers: [], ...(lost && { lost }) };
    return check({ ...inputs, raft }, { ...run, plan });
  };

  it('stops once new servers have formed an empty cluster', () => {
    expect(look({ at: secondsLater(30), highest })).toEqual({
      isMet: false,
      isHopeless: true,
      sentence: expect.stringMatching(/is the leader of a new, empty cluster/),
    });
  });

  it('ignores an earlier loss, and a loss that left servers with data', () => {
    const at = secondsLater(30);
    const met = { isMet: true };
    expect(look({ at: secondsLater(-30), highest })).toMatchObject(met);
    expect(look({ at, highest, outdated: nodeId })).toMatchObject(met);
    const [survivor] = run.plan.survivors;
    const voting = [{ ...survivor, nodeId: nodeId! }];
    expect(look({ at, highest }, voting)).toMatchObject(met);
  });

  it('accepts another leader that has replicated all data', () => {
    expect(look(undefined)).toMatchObject({ isMet: true });
  });
});
