import { Random } from '../../types';
import { ContainerFiles } from '../ContainerFiles';
import { RaftFiles } from './raft/RaftFiles';

const KEYRING = 'serf/local.keyring';

/**
 * A server's data directory, with its node ID and state. It outlives the
 * container only if a volume is mounted there.
 */
export class DataDirectory {
  constructor(
    private readonly files: ContainerFiles,
    private readonly path: string,
  ) {
    files.makeDirectory(path);
  }

  /** The node's ID: kept from before, or new. */
  nodeId(random: Random): string {
    const file = `${this.path}/node-id`;
    if (this.files.kind(file) === 'file') {
      return this.files.readText(file).trim();
    }
    const id = random.uuid();
    this.files.write(file, id);
    return id;
  }

  /** The gossip key. A stored keyring overrides the configured key. */
  gossipKey(configured: string | undefined): string | undefined {
    const file = `${this.path}/${KEYRING}`;
    if (this.files.kind(file) === 'file') {
      const [key] = JSON.parse(this.files.readText(file));
      return String(key);
    }
    if (configured !== undefined) {
      this.files.makeDirectory(`${this.path}/serf`);
      this.files.write(file, JSON.stringify([configured]));
    }
    return configured;
  }

  /** Where a server keeps its log. */
  get raft(): RaftFiles {
    return new RaftFiles(this.files, `${this.path}/raft`);
  }
}
