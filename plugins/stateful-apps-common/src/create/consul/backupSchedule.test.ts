import { buildApp } from '../buildApp';
import { parseConsulInput, parseCreateAppRequest } from '../input/parse';

const ANNOTATION = 'stateful-apps.io/backup-schedule';
const input = {
  cluster: 'one',
  namespace: 'course',
  name: 'consul',
  entityRef: 'component:default/consul',
};

const objectsOf = (choices = {}) =>
  buildApp(parseConsulInput({ ...input, ...choices })).objects;
const setOf = objects => objects.find(({ kind }) => kind === 'StatefulSet');

describe('the backupSchedule of a new Consul cluster', () => {
  it.each([
    ['6h', '6h'],
    [' 0  3 * * *\n', '0 3 * * *'],
    ['*/15 0-6,22 1 JAN mon-fri', '*/15 0-6,22 1 JAN mon-fri'],
    ['@daily', '@daily'],
    ['off', 'off'],
  ])('adds %j to the StatefulSet and changes nothing else', (typed, value) => {
    const expected = structuredClone(objectsOf());
    setOf(expected).metadata.annotations = {
      'stateful-apps.io/entity': input.entityRef,
      [ANNOTATION]: value,
    };
    expect(objectsOf({ backupSchedule: typed })).toEqual(expected);
  });

  it.each([undefined, '', '  '])('sets no annotation for %j', typed => {
    const request = parseConsulInput({ ...input, backupSchedule: typed });
    expect(request.options).not.toHaveProperty('backupSchedule');
    expect(JSON.stringify(buildApp(request))).not.toContain(ANNOTATION);
  });

  it.each([
    ['sometimes', /^backupSchedule: "sometimes" is not a schedule/],
    ['back it up every night', /is not a schedule/],
    ['10s', /^backupSchedule: The shortest interval/],
    ['1'.repeat(1000), /^backupSchedule: The schedule is longer/],
  ])('refuses an invalid schedule (%#)', (backupSchedule, message) => {
    expect(() => objectsOf({ backupSchedule })).toThrow(message);
  });

  it('is also checked in a request to the API', () => {
    const request = parseConsulInput(input);
    const options = { ...request.options, backupSchedule: 'sometimes' };
    expect(() => parseCreateAppRequest({ ...request, options })).toThrow(
      /^options.backupSchedule: /,
    );
  });
});
