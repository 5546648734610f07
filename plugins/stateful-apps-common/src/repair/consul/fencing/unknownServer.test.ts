import { annotatedBy } from '../../../lib/__testUtils__/annotatedBy';
import { AppInputs, ConsulProbe } from '../../../model';
import {
  LOST_IDS,
  onEmptyDir,
  quorumLostInputs,
  withoutServer,
  withProbe,
} from '../../__testUtils__';
import { planRepair } from '../../planRepair';
import { gatherRepairFacts } from '../facts/gatherRepairFacts';

const inputs = onEmptyDir(quorumLostInputs());

function refusalOf(from: AppInputs) {
  const { guards, refusedBy } = planRepair(from)!;
  return guards.find(({ guard }) => guard === refusedBy);
}

/** A person types the command that the plan has. */
function typed(from: AppInputs): AppInputs {
  const annotations = annotatedBy(refusalOf(from)!.command!);
  return { ...from, statefulSet: { ...from.statefulSet, annotations } };
}

it('takes the word of a person for a server that nobody has seen, for this outage', () => {
  const unseen = { ...inputs, history: inputs.history.slice(1) };
  expect(refusalOf(unseen)).toMatchObject({
    guard: 'LostServersFenced',
    sentence: expect.stringMatching(
      /ran where nobody has seen it.*say so by the command/,
    ),
  });
  const told = typed(unseen);
  expect(refusalOf(told)).toBeUndefined();
  // There was a leader in between.
  const later = withProbe(told, 0, ({ raft, ...probe }) => ({
    ...probe,
    raft: { ...raft!, lastLogIndex: raft!.lastLogIndex! + 1 },
  }));
  expect(refusalOf(later)).toMatchObject({
    guard: 'LostServersFenced',
    outcome: 'fail',
  });
});

it('does not forget it while the server is silent by whose log the outage is known', () => {
  const told = typed({ ...inputs, history: inputs.history.slice(1) });
  const probe = inputs.probes.get(inputs.pods[0].uid) as ConsulProbe;
  const end = { lastTerm: 2, lastIndex: 40, ordinal: 0, at: inputs.now };
  const raft = {
    highest: { ...end, nodeId: probe.nodeId! },
    servers: probe.raftServers!,
  };
  const fenceIn = (from: AppInputs) =>
    gatherRepairFacts({ ...from, raft })!.lost.find(
      server => server.nodeId === LOST_IDS[1],
    )?.fence;
  expect(fenceIn(told)?.state).toBe('fenced');
  expect(fenceIn(withoutServer(told, 0))).toMatchObject({
    state: 'waiting',
    why: expect.stringContaining('once consul-0 tells its log'),
  });
});

it('goes on without a voter outside of the set once a person has given it up', () => {
  const nodeId = '0b5c7a53-5a0e-4c6f-8d3b-1f2a9c4e7d60';
  const withMachine = (status: 'failed' | 'left') =>
    withProbe(inputs, 0, ({ members = [], raftServers = [], ...probe }) => ({
      ...probe,
      members: [
        ...members,
        {
          name: 'machine-7',
          address: '10.9.0.7',
          port: 8301,
          status,
          role: 'server',
          nodeId,
        },
      ],
      raftServers: [
        ...raftServers,
        {
          nodeId,
          node: 'machine-7',
          address: '10.9.0.7:8300',
          voter: true,
          leader: false,
        },
      ],
    }));
  expect(refusalOf(withMachine('failed'))).toMatchObject({
    guard: 'NoWayBack',
    sentence: expect.stringContaining(
      'have it leave: “kubectl -n common-fixtures exec consul-0 -c consul -- consul force-leave machine-7”',
    ),
  });
  const left = withMachine('left');
  expect(refusalOf(left)?.sentence).toContain(`machine-7 (node id ${nodeId})`);
  expect(refusalOf(typed(left))).toBeUndefined();
});
