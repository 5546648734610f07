import { annotatedBy } from '../../__testUtils__/annotatedBy';
import { ANNOTATION_MACHINES_OFF } from '../../common';
import { createContext } from '../../status/createContext';
import { LOST_AT, quorumLostInputs } from '../__testUtils__/quorumLostInputs';
import { addHostConfirmations, hostOffCommand } from './confirmations';

const inputs = quorumLostInputs();
Object.assign(inputs.nodes[1], { ready: 'Unknown', readySince: LOST_AT });
const [deleted] = inputs.nodes.splice(2, 1);
const VALID = [
  `${inputs.nodes[1].name}@${LOST_AT} by eve`,
  `${deleted.name}@${inputs.pods[2].uid} by eve`,
  'raft-id@42 by eve',
].join();
const NEW = ',new@1 by ada';

function byCommand(value: string) {
  const annotations = { [ANNOTATION_MACHINES_OFF]: value };
  const statefulSet = { ...inputs.statefulSet, annotations };
  const context = createContext({ ...inputs, statefulSet });
  return annotatedBy(hostOffCommand(context, ['new@1']), 'ada')[
    ANNOTATION_MACHINES_OFF
  ];
}
const inPlan = (value: string) =>
  addHostConfirmations(inputs, value, ['new@1'], 'ada');
const full = (spare: number) => VALID.padEnd(2048 - NEW.length - spare, 'e');

describe.each([
  ['in the plan', inPlan],
  ['by command', byCommand],
])('a host that is confirmed %s', (_, confirm) => {
  it('replaces only its own entry', () => {
    expect(confirm('kept@x by eve,new@1 by eve')).toBe(`kept@x by eve${NEW}`);
  });

  it('keeps valid entries up to the last character', () => {
    expect(confirm(full(0))).toBe(full(0) + NEW);
  });

  it.each([
    `${inputs.nodes[0].name}@${LOST_AT}`,
    `${inputs.nodes[1].name}@2020-01-01T00:00:00Z`,
    'deleted@forgotten-pod',
  ])('drops the expired %s to make room', id => {
    expect(confirm(`${VALID},${id} by `.padEnd(2048, 'e'))).toBe(VALID + NEW);
  });
});

it('refuses a confirmation that would displace a valid one', () => {
  expect(inPlan(full(-1))).toBeUndefined();
  expect(() => byCommand(full(-1))).toThrow(/would exceed 2048/);
});
