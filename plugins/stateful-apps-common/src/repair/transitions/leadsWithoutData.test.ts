import { loadFixture } from '../../__fixtures__';
import { ConsulProbe, RaftRecord } from '../../model';
import {
  onEmptyDir,
  quorumLostInputs,
} from '../__testUtils__/quorumLostInputs';
import { runOf } from '../__testUtils__/runOf';
import { leaderCondition, votersCondition } from './conditions';

const run = runOf(onEmptyDir(quorumLostInputs()));
/** None of its servers is the one that was to go on with its data. */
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
])('who waits for %s after a repair in place', (_what, { check }) => {
  const look = (lost: RaftRecord['lost'], [survivor] = run.plan.survivors) => {
    const plan = { ...run.plan, survivors: [survivor] };
    const raft = { highest, servers: [], ...(lost && { lost }) };
    return check({ ...inputs, raft }, { ...run, plan });
  };

  it('waits no more once new servers have begun from nothing', () => {
    expect(look({ at: secondsLater(30), highest })).toEqual({
      isMet: false,
      isHopeless: true,
      sentence: expect.stringMatching(/leads a new cluster that has no data/),
    });
  });

  it('minds neither a loss of before nor one that left servers with data', () => {
    const at = secondsLater(30);
    const met = { isMet: true };
    expect(look({ at: secondsLater(-30), highest })).toMatchObject(met);
    expect(look({ at, highest, outdated: nodeId })).toMatchObject(met);
    const [survivor] = run.plan.survivors;
    const voting = [{ ...survivor, nodeId: nodeId! }];
    expect(look({ at, highest }, voting)).toMatchObject(met);
  });

  it('lets others lead who have taken over all data by then', () => {
    expect(look(undefined)).toMatchObject({ isMet: true });
  });
});
