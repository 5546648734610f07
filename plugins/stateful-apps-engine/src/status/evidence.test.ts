import { FIXTURE_NAMES, loadFixture } from '../__fixtures__';
import { AppInputs, wholeSeconds } from '../common';
import { assessApp } from './assessApp';

/** The probe field that stores the response of each endpoint. */
const KEPT_AS = new Map([
  ['/v1/status/leader', 'leader'],
  ['/v1/status/peers', 'peers'],
  ['/v1/agent/members', 'members'],
  ['/v1/agent/self Stats.raft', 'raft'],
  ['/v1/operator/raft/configuration', 'raftServers'],
  ['/v1/operator/autopilot/health LastIndex', 'autopilot'],
]);

const ADDRESS = /\d+(?:\.\d+){3}/g;

interface Answers {
  [question: string]: unknown;
  at: string;
}

/** The probe results and recorded data of the servers with this name. */
function raftAnswersOf(inputs: AppInputs, object: string): Answers[] {
  const { statefulSet, pods, probes, raft } = inputs;
  const pod = pods.find(({ name }) => object === `Consul/${name}`);
  const probe = probes.get(pod?.uid ?? '');
  const marks = [raft?.highest, raft?.lost?.highest].flatMap(mark =>
    mark && object === `Consul/${statefulSet.name}-${mark.ordinal}`
      ? [{ at: mark.at, raft: mark }]
      : [],
  );
  return [...(probe ? [{ ...probe }] : []), ...marks];
}

describe('evidence', () => {
  it.each(FIXTURE_NAMES)(
    'attributes to a server only what it reported at that time: %s',
    name => {
      const inputs = loadFixture(name);
      const { evidence } = assessApp(inputs, 1).verdict;
      for (const { object, field, value, at } of evidence) {
        if (!object.startsWith('Consul/')) continue;
        const told = raftAnswersOf(inputs, object)
          .filter(answers => wholeSeconds(answers.at) === at)
          .map(answers => answers[KEPT_AS.get(field) ?? 'errors']);
        expect(told).toContainEqual(expect.anything());
        for (const address of value.match(ADDRESS) ?? []) {
          expect(JSON.stringify(told)).toContain(address);
        }
      }
    },
  );

  it('marks recorded data as such, with its time', () => {
    const { verdict } = assessApp(loadFixture('consul-all-lost'), 1);
    expect(verdict.evidence).toContainEqual({
      object: 'StatefulSet/consul',
      field: 'last known Raft configuration',
      value: 'voter consul-2 at 10.244.1.5:8300; it is gone',
      at: '2026-12-17T06:23:54Z',
    });
  });
});
