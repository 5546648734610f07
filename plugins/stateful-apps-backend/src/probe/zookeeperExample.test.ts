import { planRepair } from '@stateful-apps/engine/operations';
import { parseMemberAnswers } from '@stateful-apps/engine/probe';
import { assessApp, loadFixture } from '@stateful-apps/engine/testUtils';
import recorded from './__fixtures__/zookeeper-3.8.0.json';
import { zookeeper } from './__fixtures__/zookeeperExample';

type Servers = typeof recorded.oneDown;

/** Three replicas with PVCs, whose members give these responses. */
function judge(servers: Servers) {
  const inputs = loadFixture('consul-persistent-healthy');
  const { endpoint, data } = inputs.statefulSet.app;
  const provider = {
    id: zookeeper.id,
    lagLimit: zookeeper.lagLimit,
    hasAllData: true,
  };
  inputs.statefulSet.app = {
    kind: 'other',
    settings: [],
    endpoint,
    data,
    provider,
  };
  inputs.statefulSet.podManagementPolicy = 'Parallel';
  inputs.probes = new Map();
  inputs.pods = inputs.pods.filter(pod => servers[pod.ordinal!]);
  inputs.reports = new Map(
    inputs.pods.map(({ uid, ordinal }) => [
      uid,
      {
        kind: 'provider',
        podUid: uid,
        at: inputs.now,
        ...parseMemberAnswers(
          zookeeper,
          new Map(Object.entries(servers[ordinal!]!)),
        ),
      },
    ]),
  );
  const { guards } = planRepair(inputs, { repair: 'restart' })!;
  return {
    ...assessApp(inputs, 1),
    refusal: guards.find(it => it.outcome !== 'pass')?.sentence,
  };
}

it.each([
  ['a healthy ensemble', recorded.healthy, 'Healthy', 3],
  ['a new epoch without a write', recorded.afterElection, 'Healthy', 3],
  ['one server down', recorded.oneDown, 'Healing', 2],
  [
    'one server electing',
    [...recorded.oneDown.slice(0, 2), recorded.twoDown[0]],
    'Healing',
    2,
  ],
  ['two servers down', recorded.twoDown, 'QuorumAway', 1],
])('%s', (_, servers, reason, aliveVoters) => {
  expect(judge(servers)).toMatchObject({
    verdict: { reason },
    quorum: { voters: 3, aliveVoters },
  });
});

it('allows a restart after an election, but not with a server down', () => {
  expect(judge(recorded.afterElection).refusal).toBeUndefined();
  expect(judge(recorded.oneDown).refusal).toBeDefined();
});

it('refuses a restart while the leader has an unsynced learner', () => {
  const servers = structuredClone(recorded.healthy);
  const response = servers[2]['/commands/mntr'];
  response.body = response.body.replace('"learners":2', '"learners":3');
  expect(judge(servers)).toMatchObject({
    verdict: { reason: 'Healthy' },
    refusal: expect.stringMatching(
      /-2 must not be stopped now. A server is syncing/,
    ),
  });
});
