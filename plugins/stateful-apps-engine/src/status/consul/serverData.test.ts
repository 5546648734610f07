import { loadFixture } from '../../__fixtures__';
import {
  allNew,
  answering,
  NEW_PEERS,
  oneLeft,
} from '../../__testUtils__/rejectedTokens';
import { assessApp } from '../assessApp';
import { createContext } from '../createContext';
import { assessConsul } from './assessConsul';
import { serverData } from './serverData';

const dataOf = inputs =>
  assessApp(inputs, 1)
    .identities.map(it => it.data ?? '?')
    .join(' ');

describe('what each replica has', () => {
  it.each([
    ['consul-healthy', 'present present present'],
    ['consul-acl', 'present'],
    ['consul-quorum-lost', 'only-copy empty empty'],
    ['consul-quorum-lost-survivor-has-data', 'only-copy empty empty'],
    ['consul-quorum-away', 'present ? ?'],
    ['consul-two-hang', '? present ?'],
    ['consul-two-leaders', 'present present'],
    ['consul-all-hang', '? ? ?'],
    ['consul-recreated-empty', 'started-empty started-empty started-empty'],
    ['web-two-identities', '? ?'],
  ])('in %s: %s', (name, data) => {
    expect(dataOf(loadFixture(name))).toBe(data);
  });

  it('is unknown for new servers with a shorter log, before the loss is recorded', () => {
    const inputs = loadFixture('consul-recreated-empty');
    inputs.raft = { servers: [], highest: inputs.raft.lost.highest };
    expect(dataOf(inputs)).toBe('? ? ?');
  });

  it('is unknown without a live watch on pods', () => {
    const inputs = loadFixture('consul-quorum-lost');
    inputs.freshness = inputs.freshness.map(it => ({ ...it, state: 'stale' }));
    expect(dataOf(inputs)).toBe('? ? ?');
  });
});

describe("the first server's data, given the only voter", () => {
  const itself = slots => ({ slot: slots[0], name: slots[0].name });
  const another = slots => ({ slot: slots[1] });
  const formerOf = ordinal => slots => ({ name: slots[ordinal].name });

  function firstOf(inputs, voterIn, { status = 'away', leader = 'a' } = {}) {
    const context = createContext(inputs);
    const voter = voterIn(context.slots);
    const voters = new Map([[voter, status]]);
    const quorum = { voters, view: { leader } };
    return serverData(context, assessConsul(context).views, quorum, voters).get(
      0,
    );
  }

  it.each([
    [undefined, 'its former server', 'away', formerOf(0)],
    ['empty', 'its former server', 'unknown', formerOf(0)],
    ['empty', "another replica's former server", 'away', formerOf(1)],
    ['empty', 'the server itself', 'away', itself],
  ])('without a log is %s if %s is %s', (data, _, status, voter) => {
    expect(firstOf(allNew(), voter, { status })).toBe(data);
  });

  const self = { kind: 'timeout', endpoint: 'GET /v1/agent/self' };
  it.each([
    [undefined, { peers: undefined }],
    [undefined, { raftServers: [{ nodeId: 'a', node: 'a', address: 'a:1' }] }],
    ['present', { raft: { lastLogIndex: 1 } }],
    [undefined, { errors: [self] }],
    ['empty', { errors: [self], raft: { lastLogIndex: 0 } }],
    ['empty', { errors: [self], nodeId: 'a' }],
    ['empty', { errors: [{ ...self, endpoint: 'GET /v1/agent/members' }] }],
  ])('without peers is %s with %j', (data, probe) => {
    expect(firstOf(answering(allNew(), probe, [0]), another)).toBe(data);
  });

  it('is the only copy only on a voter', () => {
    expect(firstOf(oneLeft(), itself)).toBe('only-copy');
    expect(firstOf(oneLeft(), another)).toBe('present');
  });

  it('on a new PVC is unknown if a rejected token hides a non-voter', () => {
    const joined = probe => answering(allNew(), { peers: NEW_PEERS, ...probe });
    expect(firstOf(joined(), another)).toBeUndefined();
    expect(firstOf(joined(), itself)).toBe('present');
    expect(firstOf(joined({ nodeId: 'a' }), another)).toBe('present');
    expect(firstOf(joined({ errors: [] }), another)).toBe('present');
  });

  it('after a loss has started empty only on a voter of a new cluster with a leader', () => {
    const inputs = loadFixture('consul-recreated-empty');
    expect(firstOf(inputs, itself)).toBe('started-empty');
    expect(firstOf(inputs, another)).toBeUndefined();
    expect(firstOf(inputs, itself, { leader: '' })).toBeUndefined();
    const lineage = { servers: [], merge: {} };
    expect(firstOf({ ...inputs, lineage }, itself)).toBeUndefined();
    inputs.raft.lost.outdated = {};
    expect(firstOf({ ...inputs }, itself)).toBeUndefined();
  });
});
