import { FIXTURE_NAMES, FixtureName, loadFixture } from '../__fixtures__';
import { ForecastOutcome, ForecastQuestion } from '../common';
import { assessApp } from '../status/assessApp';
import { forecast } from './forecast';

const lose = (...ordinals: number[]) =>
  ({ type: 'lose-pods', ordinals }) as const;
const remove = (...ordinals: number[]) =>
  ({ type: 'delete-pods', ordinals }) as const;
const simulateScale = (replicas: number) =>
  ({ type: 'scale', replicas }) as const;
const drain = (node: string) => ({ type: 'drain-node', node }) as const;
const simulateNodeLoss = (node: string) =>
  ({ type: 'lose-node', node }) as const;
const ROLL_OUT = { type: 'roll-out' } as const;

const QUESTIONS: ForecastQuestion[] = [
  lose(0),
  lose(1),
  lose(0, 1, 2),
  remove(1),
  remove(0, 1, 2),
  simulateScale(1),
  simulateScale(5),
  drain('node-1'),
  drain('node-2'),
  simulateNodeLoss('node-1'),
  simulateNodeLoss('node-2'),
  ROLL_OUT,
];

const NO_LEADER = /^The outcome is unknown\. Writes are waiting for a leader/;

describe('the forecast for a Consul without a leader', () => {
  const leaderless = FIXTURE_NAMES.filter(name => {
    const { kind, quorum } = assessApp(loadFixture(name), 1);
    return kind === 'consul' && !quorum?.leader;
  });

  it.each(leaderless)('never predicts that writes continue: %s', name => {
    const wrong = QUESTIONS.filter(question => {
      const { outcome, sentence } = forecast(loadFixture(name), question);
      return (
        outcome === 'continues' || /Writes continue(\.| without)/.test(sentence)
      );
    });
    expect(wrong).toEqual([]);
  });

  it.each<[FixtureName, ForecastQuestion, ForecastOutcome, RegExp]>([
    ['consul-electing', lose(1), 'unknown', NO_LEADER],
    ['consul-electing', simulateScale(5), 'unknown', NO_LEADER],
    ['consul-electing', drain('node-2'), 'unknown', NO_LEADER],
    ['consul-electing', simulateNodeLoss('node-2'), 'unknown', NO_LEADER],
    ['consul-electing', ROLL_OUT, 'unknown', NO_LEADER],
    // Without a leader, leaving servers are not removed from Raft.
    ['consul-electing', simulateScale(1), 'quorum-lost', /^Quorum is lost/],
    ['consul-leader-silent', lose(1), 'unknown', NO_LEADER],
    ['consul-no-leader', lose(1), 'unknown', NO_LEADER],
  ])('has no step with writes: %s, %j', (name, question, outcome, sentence) => {
    const result = forecast(loadFixture(name), question);
    expect(result.outcome).toBe(outcome);
    expect(result.sentence).toMatch(sentence);
    expect(result.steps.map(({ writes }) => writes)).not.toContain('yes');
    expect(result.steps.flatMap(({ lost }) => lost)).toEqual([]);
  });

  it('knows that new servers get no data from the others', () => {
    const result = forecast(loadFixture('consul-no-leader'), ROLL_OUT);
    expect(result.outcome).toBe('data-lost');
  });

  it('does not assume a leader for servers that have not responded', () => {
    const inputs = loadFixture('consul-electing');
    const now = new Date(Date.parse(inputs.now) + 60_000).toISOString();
    const silent = { ...inputs, now, probes: new Map() };
    const result = forecast(silent, lose(0, 1, 2));
    expect(result.outcome).toBe('unknown');
    expect(result.sentence).toMatch(
      /cannot determine whether there is a leader/,
    );
  });

  it('expects a quorum only once the absent servers are ready', () => {
    const inputs = loadFixture('consul-quorum-away');
    const result = forecast(inputs, simulateNodeLoss('node-1'));
    expect(result.outcome).toBe('quorum-lost');
    expect(result.sentence).toMatch(
      /consul-0 stays down.*Once consul-2 is ready, the forecast is "Reduced capacity"/,
    );
    expect(result.steps.flatMap(({ lost }) => lost)).toEqual([]);
  });

  it('counts no quorum before one has formed', () => {
    const [first] = forecast(loadFixture('consul-forming'), remove(0)).steps;
    expect(first.sentence).toBe('consul-0 leaves Consul.');
    expect(first.writes).toBe('unknown');
  });
});
