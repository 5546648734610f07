import {
  allNew,
  answering,
  led,
  oneLeft,
} from '../../__testUtils__/rejectedTokens';
import { aclError } from '../../probe/consul/aclError';
import { createContext } from '../createContext';
import {
  explainRejection,
  hasProbablyLostData,
  readRejection,
} from './tokenRejection';

const ACCEPTED = { errors: [], raft: { lastLogIndex: 9 } };
const DENIED = aclError('consul-agent-members', 'Permission denied', false);

const meaningOf = inputs =>
  readRejection(createContext(inputs), inputs.probes.get('new-1'));

describe("the meaning of a server's rejection", () => {
  it.each([
    [undefined, 'lacks only a permission', { errors: [DENIED] }, {}],
    ['no-leader', 'alone has no leader', { leader: '' }, {}],
    ['no-leader', 'has a leader but no peers', { peers: [] }, {}],
    [
      'no-leader',
      'omits the leader, and the others have none',
      { leader: undefined },
      { leader: '' },
    ],
    [
      'wrong-token',
      'omits the leader, like the others',
      { leader: undefined },
      { leader: undefined },
    ],
  ])('is %s if it %s', (meaning, _, own, others) => {
    const inputs = answering(led(oneLeft()), others, [0, 2]);
    expect(meaningOf(answering(inputs, own, [1]))).toBe(meaning);
  });

  it.each([
    ['no-leader', 'accepts the token', ACCEPTED],
    ['wrong-token', 'accepts it without a leader', { ...ACCEPTED, leader: '' }],
    ['wrong-token', 'rejects it too', {}],
  ])('just after its start is %s if another server %s', (meaning, _, other) => {
    const inputs = answering(led(oneLeft()), other, [0]);
    inputs.pods[1].containers[0].startedAt = inputs.now;
    expect(meaningOf(inputs)).toBe(meaning);
  });

  it('does not replace its other errors', () => {
    const inputs = oneLeft();
    const probe = inputs.probes.get('new-1');
    probe.errors = [DENIED, ...probe.errors];
    expect(explainRejection(createContext(inputs), probe).errors[0]).toEqual(
      DENIED,
    );
  });
});

it.each([
  ['no server rejects the token', it => answering(it, { errors: [] })],
  ['one server accepts the token', it => answering(it, ACCEPTED, [0])],
  [
    'a recorded server ran elsewhere',
    it => it.raft.servers.push({ nodeId: 'a', node: 'vm', address: 'a:1' }),
  ],
])('infers no loss from new PVCs if %s', (_, change) => {
  const inputs = led(allNew());
  expect(hasProbablyLostData(createContext({ ...inputs }))).toBe(true);
  change(inputs);
  expect(hasProbablyLostData(createContext(inputs))).toBe(false);
});
