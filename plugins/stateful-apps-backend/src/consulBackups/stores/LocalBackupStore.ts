import { randomUUID } from 'node:crypto';
import { createReadStream } from 'node:fs';
import {
  mkdir,
  open,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  writeFile,
} from 'node:fs/promises';
import { dirname, join, resolve, sep } from 'node:path';
import { NotFoundError } from '@backstage/errors';
import { BackupStore } from '@stateful-apps/backstage-plugin-node';

const PARTIAL = '.stateful-apps-partial';
const ID_FILE = '.directory-id';
/** Cluster, namespace and name. */
const FOLDER_DEPTH = 3;

/** Stores backups in a directory. A file gets its final name only after it was flushed to disk. */
export class LocalBackupStore implements BackupStore {
  readonly location: string;

  constructor(directory: string) {
    this.location = resolve(directory);
  }

  async write(
    path: string,
    content: AsyncIterable<Uint8Array>,
    options: { signal?: AbortSignal } = {},
  ): Promise<void> {
    const target = this.#resolve(path);
    const partial = target + PARTIAL;
    await mkdir(dirname(target), { recursive: true });
    const file = await open(partial, 'w', 0o640);
    try {
      try {
        await writeFile(file, content, options);
        await file.sync();
      } finally {
        await file.close();
      }
      await rename(partial, target);
    } catch (error) {
      await rm(partial, { force: true });
      throw error;
    }
    await syncDirectory(dirname(target));
  }

  async *read(
    path: string,
    options: { signal?: AbortSignal } = {},
  ): AsyncGenerator<Uint8Array> {
    try {
      yield* createReadStream(this.#resolve(path), {
        signal: options.signal,
        highWaterMark: 256 * 1024,
      });
    } catch (error) {
      if (!hasCode(error, 'ENOENT')) throw error;
      throw new NotFoundError(`${path} does not exist`);
    }
  }

  async *list(): AsyncGenerator<string> {
    for await (const path of this.#walk()) {
      if (!path.endsWith(PARTIAL)) yield path;
    }
  }

  async delete(path: string): Promise<void> {
    await rm(this.#resolve(path), { force: true });
  }

  async deleteIncomplete(before: Date): Promise<void> {
    for await (const path of this.#walk()) {
      if (!path.endsWith(PARTIAL)) continue;
      // A running write can rename the file at any moment.
      const stats = await stat(this.#resolve(path)).catch(() => undefined);
      if (stats && stats.mtimeMs < before.getTime()) await this.delete(path);
    }
  }

  /**
   * A random ID that the first caller writes into the directory. Replicas that
   * share the directory read the same ID.
   */
  async directoryId(): Promise<string | undefined> {
    const file = this.#resolve(ID_FILE);
    await mkdir(this.location, { recursive: true });
    // Replicas can race to create the file, so each appends and the first ID counts.
    const read = async () =>
      /^[0-9a-f-]{36}$/m.exec(
        await readFile(file, { encoding: 'utf8', flag: 'a+' }),
      )?.[0];
    const id = await read();
    if (id) return id;
    await writeFile(file, `\n${randomUUID()}\n`, { flag: 'a' });
    return read();
  }

  /** The files in the apps' folders. Follows symbolic links, as reads and writes do. */
  async *#walk(segments: string[] = []): AsyncGenerator<string> {
    const folder = join(this.location, ...segments);
    const entries = await readdir(folder, { withFileTypes: true }).catch(
      error => {
        if (hasCode(error, 'ENOENT')) return [];
        if (hasCode(error, 'ENOTDIR') && segments.length > 0) return [];
        throw error;
      },
    );
    for (const entry of entries) {
      // Volumes have folders such as lost+found and .snapshot, often unreadable.
      if (entry.name.startsWith('.') || entry.name === 'lost+found') continue;
      const path = [...segments, entry.name];
      if (segments.length < FOLDER_DEPTH) yield* this.#walk(path);
      else if (!entry.isDirectory()) yield path.join('/');
    }
  }

  #resolve(path: string): string {
    const file = join(this.location, path);
    if (!file.startsWith(join(this.location, sep))) {
      throw new Error(`${JSON.stringify(path)} is outside ${this.location}`);
    }
    return file;
  }
}

/** Makes a rename durable. Windows and some network file systems do not support this. */
async function syncDirectory(directory: string): Promise<void> {
  const handle = await open(directory, 'r').catch(() => undefined);
  try {
    await handle?.sync();
  } catch (error) {
    if (!hasCode(error, 'EINVAL', 'ENOTSUP', 'EPERM')) throw error;
  } finally {
    await handle?.close();
  }
}

function hasCode(error: unknown, ...codes: string[]): boolean {
  return codes.includes((error as NodeJS.ErrnoException).code ?? '');
}
