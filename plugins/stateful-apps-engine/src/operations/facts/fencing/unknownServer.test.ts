import { annotatedBy } from '../../../__testUtils__/annotatedBy';
import { AppInputs, ConsulProbe } from '../../../common';
import {
  LOST_IDS,
  onEmptyDir,
  quorumLostInputs,
  withoutServer,
  withProbe,
} from '../../__testUtils__';
import { planRepair } from '../../plan/planRepair';
import { gatherRepairFacts } from '../gatherRepairFacts';

const inputs = onEmptyDir(quorumLostInputs());

function refusalOf(from: AppInputs) {
  const { guards, refusedBy } = planRepair(from)!;
  return guards.find(({ guard }) => guard === refusedBy);
}

/** Runs the plan's confirmation command. */
function confirm(from: AppInputs): AppInputs {
  const annotations = annotatedBy(refusalOf(from)!.command!);
  return { ...from, statefulSet: { ...from.statefulSet, annotations } };
}

it('accepts a confirmation for an unobserved server, for this outage only', () => {
  const unseen = { ...inputs, history: inputs.history.slice(1) };
  expect(refusalOf(unseen)).toMatchObject({
    guard: 'LostServersFenced',
    sentence: expect.stringMatching(
      /ran in an unknown location.*confirm that with the command/,
    ),
  });
  // Only the command confirms a Raft ID.
  expect(refusalOf(unseen)?.hosts).toBeUndefined();
  const confirmed = confirm(unseen);
  expect(refusalOf(confirmed)).toBeUndefined();
  // There was a leader in between.
  const later = withProbe(confirmed, 0, ({ raft, ...probe }) => ({
    ...probe,
    raft: { ...raft!, lastLogIndex: raft!.lastLogIndex! + 1 },
  }));
  expect(refusalOf(later)).toMatchObject({
    guard: 'LostServersFenced',
    outcome: 'fail',
  });
});

it('keeps the confirmation while the server whose log identifies the outage is silent', () => {
  const confirmed = confirm({ ...inputs, history: inputs.history.slice(1) });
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
  expect(fenceIn(confirmed)?.state).toBe('fenced');
  expect(fenceIn(withoutServer(confirmed, 0))).toMatchObject({
    state: 'waiting',
    why: expect.stringContaining('until consul-0 reports its Raft log'),
  });
});

it('continues without a voter outside the StatefulSet once it is confirmed gone', () => {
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
      'its data is deleted: “kubectl -n common-fixtures exec consul-0 -c consul -- consul force-leave machine-7”',
    ),
  });
  const left = withMachine('left');
  expect(refusalOf(left)?.sentence).toContain(`machine-7 (node ID ${nodeId})`);
  expect(refusalOf(confirm(left))).toBeUndefined();
});
