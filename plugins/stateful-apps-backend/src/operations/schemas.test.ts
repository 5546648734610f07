import { RepairRequest } from '@stateful-apps/backstage-plugin-common';
import {
  APP_PATH,
  OPERATION_PARAMETERS,
  OPERATIONS,
} from '@stateful-apps/backstage-plugin-common/internal';
import { openApiSpec } from '../__testUtils__/openApi';
import { readQuery } from '../lib/http';
import {
  approvalSchema,
  repairQuerySchema,
  repairRequestSchema,
} from './schemas';

const nodeId = 'bf6f273b-d69b-895d-c96f-ec0f7e4a9369';

describe('a repair request', () => {
  it.each<[Record<string, string>, RepairRequest]>([
    [{}, { repair: 'quorum' }],
    [
      { repair: 'remove-peer', nodeId },
      { repair: 'remove-peer', nodeId },
    ],
    [
      { repair: 'force-leave', member: 'consul-1' },
      { repair: 'force-leave', member: 'consul-1' },
    ],
    [
      { repair: 'restart-pod', ordinal: '1' },
      { repair: 'restart-pod', ordinal: 1 },
    ],
    [
      { repair: 'scale', replicas: '5' },
      { repair: 'scale', replicas: 5 },
    ],
    [{ repair: 'roll-back' }, { repair: 'roll-back' }],
  ])('is read from the query %j and from a body', (query, expected) => {
    expect(readQuery(repairQuerySchema, query)).toEqual(expected);
    expect(readQuery(repairRequestSchema, expected)).toEqual(expected);
  });

  it.each([
    { repair: 'everything' },
    { repair: ['quorum', 'restart'] },
    { repair: 'restart-pod' },
    { repair: 'restart-pod', ordinal: '' },
    { repair: 'restart-pod', ordinal: '-1' },
    { repair: 'restart-pod', ordinal: '1e3' },
    { repair: 'restart', ordinal: '1' },
    { repair: 'scale', replicas: '101' },
    { repair: 'remove-peer', nodeId: 'consul-1' },
    { repair: 'force-leave', member: '-prune' },
    { repair: 'force-leave', member: 'a;b' },
  ])('refuses %j', query => {
    expect(() => readQuery(repairQuerySchema, query)).toThrow(
      'Invalid request',
    );
  });

  it('takes only digits for a number in a body', () => {
    const read = replicas =>
      readQuery(repairRequestSchema, { repair: 'scale', replicas });
    expect(read('5').replicas).toBe(5);
    for (const it of ['', 'five', '1e1', null])
      expect(() => read(it)).toThrow('replicas');
  });
});

describe('the OpenAPI file', () => {
  const { paths, components } = openApiSpec;

  it('has every operation and parameter in the query of a plan', () => {
    const [repair, ...others] = paths[`${APP_PATH}/repair-plan`].get.parameters;
    expect([...repair.schema.enum].sort()).toEqual(
      ['quorum', 'restore', ...Object.keys(OPERATIONS)].sort(),
    );
    expect(others.map(({ name }: { name: string }) => name)).toEqual(
      expect.arrayContaining(Object.keys(OPERATION_PARAMETERS)),
    );
  });

  it.each(Object.entries(OPERATIONS))(
    'has the parameters of %s',
    (name, { parameters = {} }) => {
      const described = components.schemas.RepairRequest.oneOf.find(
        ({ properties: { repair } }: any) => repair.const === name,
      );
      const names = Object.keys(parameters);
      expect(described.required).toEqual([
        'repair',
        ...names.filter(it => parameters[it] === 'required'),
      ]);
      expect(Object.keys(described.properties)).toEqual(['repair', ...names]);
    },
  );
});

it('accepts an ordinal as text', () => {
  expect(
    repairRequestSchema.parse({ repair: 'restart-pod', ordinal: '0' }).ordinal,
  ).toBe(0);
});

it('tidies a schedule, and refuses one that would never run', () => {
  const parse = (schedule: string) =>
    repairRequestSchema.parse({ repair: 'set-schedule', schedule });
  expect(parse(' 0  3 * * *\n').schedule).toBe('0 3 * * *');
  expect(() => parse('')).toThrow('is not a schedule');
  expect(() => parse('0 0 30 2 *')).toThrow('matches no date');
});

it('suggests a valid name for a snapshot set', () => {
  expect(() =>
    repairRequestSchema.parse({
      repair: 'snapshot-volumes',
      name: 'Before Release 2',
    }),
  ).toThrow('before-release-2');
});

it('drops blank settings, which would be resets in a stored run', () => {
  const settings = { backupSchedule: '', labels: { a: '' }, leave: null };
  expect(
    readQuery(repairRequestSchema, { repair: 'update', settings }).settings,
  ).toEqual({ labels: { a: '' }, leave: null });
});

describe('generated clients', () => {
  it.each([
    ['2026-11-22T10:00:00.123000+00:00', '2026-11-22T10:00:00.123Z'],
    ['2026-11-22T04:30:00-05:30', '2026-11-22T10:00:00.000Z'],
    ['2026-11-22t10:00:00z', '2026-11-22T10:00:00.000Z'],
    ['2026-11-22T10:00:00', undefined],
    ['2026-11-22T10:00:00+25:00', undefined],
  ])('send the expiry %s, which is read as %s', (sent, read) => {
    expect(approvalSchema.shape.expiresAt.safeParse(sent).data).toBe(read);
  });

  // openapi-python-client drops such an alternative, and still imports it.
  it('find no inline object in an alternative of a named schema', () => {
    const inline = Object.entries(openApiSpec.components.schemas).flatMap(
      ([name, { oneOf, anyOf }]) =>
        (oneOf ?? anyOf ?? [])
          .flatMap(it => Object.entries(it.properties ?? {}))
          .filter(([, field]) => (field.items ?? field).type === 'object')
          .map(([key]) => `${name}.${key}`),
    );
    expect(inline).toEqual([]);
  });
});
