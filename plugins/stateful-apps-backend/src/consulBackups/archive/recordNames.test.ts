import { compareState } from '@stateful-apps/engine/backups';
import { findLeftovers } from '@stateful-apps/engine/operations';
import {
  buildSnapshot,
  nodeRecords,
  streamOf,
  TestRecord,
} from '../../__testUtils__/snapshots';
import { digestSnapshot } from './contents';

const digest = async (records: TestRecord[]) =>
  digestSnapshot(streamOf(await buildSnapshot(records)));

describe('a service with named ports', () => {
  const withPorts = (...ports: number[]) =>
    digest(
      nodeRecords(
        { Node: 'k8s-sync', ID: '', Address: '10.0.0.7' },
        {
          isExternal: true,
          services: [
            {
              Service: 'shop',
              Port: 0,
              Ports: ports.map(Port => ({ Name: `p${Port}`, Port })),
            },
          ],
        },
      ),
    );

  it.each([
    [[80, 9443], ['shop on k8s-sync at 10.0.0.7:80,443']],
    [[443, 80], []],
  ])('that now has %j has moved: %j', async (ports, moved) => {
    const { movedServices } = findLeftovers(
      await withPorts(80, 443),
      await withPorts(...ports),
    );
    expect(movedServices).toEqual(moved);
  });
});

describe('a protobuf record', () => {
  const field = (number: number, text: string) =>
    Buffer.concat([Buffer.of(number * 8 + 2, text.length), Buffer.from(text)]);
  const record = (type: number, ...fields: Buffer[]): TestRecord => [
    type,
    Buffer.concat(fields),
  ];
  const changes = async (backup: TestRecord[], live: TestRecord[]) =>
    compareState(await digest(backup), await digest(live)).records;
  const east = field(2, 'east');

  it('is named, without its secrets', async () => {
    const records = await changes(
      [],
      [
        record(35, field(1, 'id'), east),
        record(38, east),
        record(40, field(1, 'id'), field(2, 's3cret')),
      ],
    );
    expect(records.flatMap(it => it.items ?? [])).toEqual(
      Array(2).fill({ name: 'east', change: 'removed' }),
    );
    expect(JSON.stringify(records)).not.toContain('s3cret');
  });

  it('differs by its content, not by its index or the order of a map', async () => {
    const [a, b] = [field(5, 'a'), field(5, 'b')];
    const modifyIndex = Buffer.of(12 * 8, 0xac, 0x02);
    const backup = [record(35, east, a, b)];
    expect(
      await changes(backup, [record(35, east, b, a, modifyIndex)]),
    ).toEqual([]);
    expect(await changes(backup, [record(35, east, a)])).toMatchObject([
      { items: [{ name: 'east', change: 'changed' }] },
    ]);
  });

  it.each([east.subarray(0, 3), Buffer.alloc(20, 0xff), Buffer.of(7)])(
    'is only counted if it is damaged (%#)',
    async bytes => {
      expect(await changes([], [record(35, bytes)])).toMatchObject([
        { totals: { removed: 1 } },
      ]);
    },
  );
});
