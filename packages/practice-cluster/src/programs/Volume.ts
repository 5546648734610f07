import { Clock } from '../types';

export interface VolumeFile {
  bytes: Uint8Array;
  /** Milliseconds since the epoch. */
  modified: number;
  /** Bytes set aside on the disk, where that is more than the contents. */
  allocated: number;
}

const BLOCK = 4096;

/**
 * One directory tree: an image's layer, an emptyDir or a local volume. Paths
 * are relative, with `/` between names; `''` is the root.
 */
export class Volume {
  /** Size in bytes. Absent for a directory that shares its node's disk. */
  capacity?: number;
  private readonly files = new Map<string, VolumeFile>();
  private readonly directories = new Set<string>(['']);

  constructor(private readonly clock: Clock) {}

  kind(path: string): 'file' | 'directory' | undefined {
    if (this.directories.has(path)) return 'directory';
    return this.files.has(path) ? 'file' : undefined;
  }

  file(path: string): VolumeFile | undefined {
    return this.files.get(path);
  }

  write(path: string, bytes: Uint8Array, allocated = 0): void {
    this.files.set(path, { bytes, modified: this.clock.now(), allocated });
  }

  /** With all directories above it. */
  makeDirectory(path: string): void {
    const names = path.split('/').filter(name => name !== '');
    for (let depth = 1; depth <= names.length; depth += 1) {
      this.directories.add(names.slice(0, depth).join('/'));
    }
  }

  /** Names in a directory, sorted. */
  list(path: string): string[] {
    const prefix = path === '' ? '' : `${path}/`;
    const names = new Set<string>();
    for (const entry of [...this.files.keys(), ...this.directories]) {
      if (entry === '' || !entry.startsWith(prefix)) continue;
      const name = entry.slice(prefix.length).split('/')[0];
      if (name !== '') names.add(name);
    }
    return [...names].sort();
  }

  /** A file, or a directory with all that is in it. */
  remove(path: string): void {
    this.files.delete(path);
    for (const entry of [...this.files.keys()]) {
      if (entry.startsWith(`${path}/`)) this.files.delete(entry);
    }
    for (const entry of [...this.directories]) {
      if (entry === path || entry.startsWith(`${path}/`)) {
        this.directories.delete(entry);
      }
    }
    this.directories.add('');
  }

  /**
   * Replaces the contents with those of `other`. Unchanged files keep their
   * modification time.
   */
  replaceWith(other: Volume): void {
    for (const path of [...this.files.keys()]) {
      if (!other.files.has(path)) this.files.delete(path);
    }
    for (const [path, file] of other.files) {
      const before = this.files.get(path);
      const same = before && Buffer.compare(before.bytes, file.bytes) === 0;
      if (!same) this.files.set(path, file);
    }
    this.directories.clear();
    for (const path of other.directories) this.directories.add(path);
  }

  /** As `du` counts what is at a path and below: whole blocks, one for each directory. */
  usage(path = ''): { bytes: number; inodes: number } {
    const isHere = (entry: string) =>
      path === '' || entry === path || entry.startsWith(`${path}/`);
    const files = [...this.files].filter(([entry]) => isHere(entry));
    const directories = [...this.directories].filter(isHere).length;
    const blocks = files.map(([, { bytes, allocated }]) =>
      Math.ceil(Math.max(bytes.length, allocated) / BLOCK),
    );
    return {
      bytes: blocks.reduce((sum, each) => sum + each, directories) * BLOCK,
      inodes: directories + files.length,
    };
  }
}
