import { timestamps } from '../../../clock/timestamps';
import { ContainerFiles } from '../../ContainerFiles';
import { decodeState } from './decodeState';
import { encodeState } from './encodeState';
import { LogEntry, RaftSnapshot } from './LogEntry';
import { RaftTerm, StoredRaft } from './StoredRaft';

/** The write-ahead log preallocates its segment. */
const SEGMENT_BYTES = 64 * 1024 ** 2;
const SEGMENT = 'wal/00000000000000000001-0000000000000000.wal';
const TERM = 'wal/wal-meta.db';
const INFO = 'peers.info';
const PEERS = 'peers.json';
const PEERS_INFO = `Recovery of an outage: write raft/peers.json as an array of
{"id": "<node-id>", "address": "<ip>:8300", "non_voter": false}
while all servers are stopped, the same on each of them.
`;

/**
 * A server's `raft` directory. Term and vote, log and snapshots are separate
 * files, which can be copied, restored or changed while the server is stopped.
 */
export class RaftFiles {
  constructor(
    private readonly files: ContainerFiles,
    private readonly path: string,
  ) {}

  /** Undefined if no server has run. */
  load(): StoredRaft | undefined {
    if (this.files.kind(`${this.path}/${TERM}`) !== 'file') return undefined;
    return {
      term: JSON.parse(this.files.readText(`${this.path}/${TERM}`)),
      snapshot: this.loadSnapshot(),
      entries: this.files
        .readText(`${this.path}/${SEGMENT}`)
        .split('\n')
        .filter(line => line !== '')
        .map((line): LogEntry => JSON.parse(line)),
    };
  }

  saveTerm(term: RaftTerm): void {
    this.prepare();
    this.files.write(`${this.path}/${TERM}`, JSON.stringify(term));
  }

  saveEntries(entries: readonly LogEntry[]): void {
    const text = entries.map(entry => `${JSON.stringify(entry)}\n`).join('');
    this.files.write(`${this.path}/${SEGMENT}`, text, SEGMENT_BYTES);
  }

  /** Saves a snapshot and deletes the older ones. */
  saveSnapshot(snapshot: RaftSnapshot, now: number): void {
    const directory = `${this.path}/snapshots`;
    for (const old of this.files.list(directory)) {
      this.files.remove(`${directory}/${old}`);
    }
    const { data, ...meta } = snapshot;
    const id = `${meta.term}-${meta.index}-${now}`;
    this.files.makeDirectory(`${directory}/${id}`);
    this.files.write(
      `${directory}/${id}/meta.json`,
      JSON.stringify({ ...meta, id, time: timestamps.seconds(now) }),
    );
    this.files.write(`${directory}/${id}/state.bin`, encodeState(data));
  }

  private loadSnapshot(): RaftSnapshot | undefined {
    const directory = `${this.path}/snapshots`;
    const [id] = this.files.list(directory);
    if (id === undefined) return undefined;
    const { index, term, configuration, configurationIndex } = JSON.parse(
      this.files.readText(`${directory}/${id}/meta.json`),
    );
    const data = decodeState(this.files.read(`${directory}/${id}/state.bin`));
    return { index, term, configuration, configurationIndex, data };
  }

  /** Whether a server has started on this directory before. */
  hasRun(): boolean {
    return this.files.kind(`${this.path}/${INFO}`) === 'file';
  }

  /** The contents of `peers.json`, if it exists. */
  peers(): string | undefined {
    const file = `${this.path}/${PEERS}`;
    return this.files.kind(file) === 'file'
      ? this.files.readText(file)
      : undefined;
  }

  removePeers(): void {
    this.files.remove(`${this.path}/${PEERS}`);
  }

  /** Creates the files and directories of a server's first start. */
  prepare(): void {
    if (this.hasRun()) return;
    this.files.makeDirectory(`${this.path}/wal`);
    this.files.makeDirectory(`${this.path}/snapshots`);
    this.files.write(`${this.path}/${INFO}`, PEERS_INFO);
    if (this.files.kind(`${this.path}/${SEGMENT}`) !== 'file') {
      this.saveEntries([]);
    }
  }
}
