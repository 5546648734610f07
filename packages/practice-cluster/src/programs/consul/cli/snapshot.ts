import { ProcessContext } from '../../Command';
import { resolvePath } from '../../resolvePath';
import { unpackSnapshot } from '../snapshot/unpackSnapshot';
import { callAgent } from './callAgent';
import { change } from './change';
import { ClientSettings } from './ClientSettings';
import { describeSnapshot } from './describeSnapshot';
import { fail } from './fail';
import { unexpected } from './unexpected';

/** `consul snapshot save [-stale]|inspect|restore FILE`. */
export function snapshot(
  context: ProcessContext,
  args: readonly string[],
  settings: ClientSettings,
) {
  const [action, file] = args.filter(arg => !arg.startsWith('-'));
  const stale = args.some(arg => /^--?stale$/.test(arg));
  if (!file) {
    fail(context, 'Missing FILE argument');
    return;
  }
  const path = resolvePath(context.workingDirectory, file);
  if (action === 'save') {
    save(context, settings, path, stale);
    return;
  }
  if (context.files.kind(path) !== 'file') {
    const why = `open ${file}: no such file or directory`;
    fail(context, `Error opening snapshot file: ${why}`);
    return;
  }
  const body = context.files.read(path);
  if (action === 'restore') {
    const failure = 'Error restoring snapshot';
    const call = {
      method: 'PUT' as const,
      path: '/v1/snapshot',
      failure,
      body,
    };
    change(context, settings, call, 'Restored snapshot\n');
    return;
  }
  const saved = unpackSnapshot(body);
  if (typeof saved === 'string') {
    fail(context, `Error reading snapshot: ${saved}`);
    return;
  }
  context.stdout(describeSnapshot(saved));
  context.exit(0);
}

function save(
  context: ProcessContext,
  settings: ClientSettings,
  file: string,
  stale: boolean,
) {
  const failure = 'Error saving snapshot';
  const path = `/v1/snapshot${stale ? '?stale' : ''}`;
  callAgent(context, settings, { method: 'GET', path, failure }, answer => {
    const saved =
      answer.status === 200
        ? unpackSnapshot(answer.body)
        : unexpected(failure, answer);
    if (typeof saved === 'string') {
      fail(context, saved);
      return;
    }
    context.files.write(file, answer.body);
    const { Index: index } = saved.meta;
    context.stdout(`Saved and verified snapshot to index ${index}\n`);
    context.exit(0);
  });
}
