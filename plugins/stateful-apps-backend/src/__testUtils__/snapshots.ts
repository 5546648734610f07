import { createHash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { encodeMsgpack } from 'practice-cluster';
import { pack } from 'tar-stream';

export type TestRecord = [type: number, value: unknown];

export function keyRecord(
  key: string | Buffer,
  value: string | Buffer | null,
  fields: object = {},
): TestRecord {
  return [2, { Key: key, Value: value, Flags: 0, ModifyIndex: 1, ...fields }];
}

export function stateOf(records: TestRecord[]): Buffer {
  return Buffer.concat([
    encodeMsgpack({ LastIndex: 1 }),
    ...records.flatMap(([type, value]) => [
      Buffer.of(type),
      encodeMsgpack(value),
    ]),
  ]);
}

/** The three files of a snapshot, with correct sums. */
export function snapshotFiles(
  state: Buffer,
  meta: object = {},
): Array<[string, Buffer]> {
  const json = { Version: 1, Index: 7, Term: 2, Size: state.length, ...meta };
  const files: Array<[string, Buffer]> = [
    ['meta.json', Buffer.from(JSON.stringify(json))],
    ['state.bin', state],
  ];
  const sums = files.map(
    ([name, bytes]) =>
      `${createHash('sha256').update(bytes).digest('hex')}  ${name}\n`,
  );
  return [...files, ['SHA256SUMS', Buffer.from(sums.join(''))]];
}

export async function tarOf(files: Array<[string, Buffer]>): Promise<Buffer> {
  const tar = pack();
  for (const [name, bytes] of files) tar.entry({ name }, bytes);
  tar.finalize();
  return buffer(tar);
}

/** A valid snapshot with these records. `meta` overrides `meta.json`, such as `{ Index: 9 }`. */
export async function buildSnapshot(
  records: TestRecord[],
  meta?: object,
): Promise<Buffer> {
  const files = snapshotFiles(stateOf(records), meta);
  return gzipSync(await tarOf(files), { level: 1 });
}

export async function* streamOf(
  bytes: Uint8Array,
  chunkBytes = 64 * 1024,
): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += chunkBytes) {
    yield bytes.subarray(at, at + chunkBytes);
  }
}

export function sessionRecord(ID: string, Name: string, Node = 'consul-0') {
  return [3, { ID, Name, Node }] as TestRecord;
}

/** A node with its services and checks. A service is its name, or its fields with an optional check `Status`. */
export function nodeRecords(
  node: { Node: string; ID: string; Address: string; NodeMeta?: object },
  options: { services?: any[]; isExternal?: boolean } = {},
): TestRecord[] {
  const { services = [], isExternal } = options;
  const NodeMeta = isExternal ? null : { 'consul-network-segment': '' };
  const instances = services.map(it => (it.Service ? it : { Service: it }));
  return [
    {},
    ...instances.map(({ Status: _, ...it }) => ({
      Service: { ID: it.Service, Port: 80, ...it },
    })),
    ...instances
      .filter(({ Status }) => Status)
      .map(({ Service, Status }) => ({
        Check: { CheckID: `service:${Service}`, ServiceID: Service, Status },
      })),
    ...(isExternal
      ? []
      : [{ Check: { CheckID: 'serfHealth', Status: 'passing' } }]),
  ].map(fields => [0, { NodeMeta, ...node, ...fields }]);
}
