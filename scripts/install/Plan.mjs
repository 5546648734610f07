import {
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { changedLines } from './edits.mjs';
import { InstallError } from './system.mjs';

const readBytes = file => (existsSync(file) ? readFileSync(file) : undefined);

/** Changes to a repository's files. They can be shown, applied and reverted. */
export class Plan {
  /** What the user has to do, because it cannot be done safely for them. */
  manualSteps = [];
  /** Optional parts that are not installed, and how to add them. */
  offers = [];
  #changes = [];
  #reverts = [];

  constructor(root) {
    this.root = root;
  }

  /** Plans to add or replace a file, unless it already has this content. */
  write(path, content, { showsLines = false } = {}) {
    const before = readBytes(join(this.root, path));
    const after = Buffer.from(content);
    if (before?.equals(after)) return;
    this.#changes.push({ path, before, after, showsLines });
  }

  /** Plans an edit. Returns false if the file is missing or `change` declines. */
  edit(path, change, { showsLines = true } = {}) {
    const text = readBytes(join(this.root, path))?.toString();
    const edited = text === undefined ? undefined : change(text);
    if (edited === undefined) return false;
    if (edited !== text) this.write(path, edited, { showsLines });
    return true;
  }

  /** The changes, as lines to print. New files are counted per top folder. */
  describe() {
    const topFolder = ({ path }) => path.split('/')[0];
    const added = this.#changes.filter(({ before }) => !before).map(topFolder);
    return [
      ...[...new Set(added)].map(folder => {
        const count = added.filter(each => each === folder).length;
        return `add      ${folder}/ (${count} new file${count > 1 ? 's' : ''})`;
      }),
      ...this.#changes
        .filter(({ before }) => before)
        .flatMap(({ path, before, after, showsLines }) =>
          showsLines
            ? [
                `edit     ${path}`,
                ...changedLines(`${before}`, `${after}`).map(l => `  ${l}`),
              ]
            : [`update   ${path}`],
        ),
    ];
  }

  /** Makes `revert` restore a file that another program may change. */
  protect(path) {
    const file = join(this.root, path);
    const before = readBytes(file);
    this.#reverts.push(() => {
      if (!before) rmSync(file, { force: true });
      else if (!readBytes(file)?.equals(before)) writeFileSync(file, before);
    });
  }

  apply() {
    // The user may have saved a file while the confirmation was waiting.
    for (const { path, before } of this.#changes) {
      const now = readBytes(join(this.root, path));
      if (before ? !now?.equals(before) : now) {
        throw new InstallError(`${path} changed after it was read.`);
      }
    }
    for (const { path, after } of this.#changes) {
      const file = join(this.root, path);
      const created = mkdirSync(dirname(file), { recursive: true });
      if (created) {
        this.#reverts.push(() => rmSync(created, { recursive: true }));
      }
      this.protect(path);
      writeFileSync(file, after);
    }
  }

  revert() {
    while (this.#reverts.length > 0) this.#reverts.pop()();
  }
}
