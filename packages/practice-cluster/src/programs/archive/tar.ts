import { gunzipSync, gzipSync } from 'node:zlib';
import { Command, ProcessContext } from '../Command';
import { ContainerFiles } from '../ContainerFiles';
import { FileError } from '../FileError';
import { finish } from '../finish';
import { resolvePath } from '../resolvePath';
import { ArchiveEntry } from './ArchiveEntry';
import { packTar } from './packTar';
import { readTarOptions, TarOptions } from './readTarOptions';
import { unpackTar } from './unpackTar';

/** `tar` with `-c`, `-t` and `-x`, of a file or of the standard streams, with `-z`, `-C` and `-O`. */
export const tar: Command = context => {
  const options = readTarOptions(context.argv.slice(1));
  if (typeof options === 'string') {
    return finish(context, 1, { stderr: `tar: ${options}\n` });
  }
  const directory = resolvePath(context.workingDirectory, options.directory);
  try {
    if (context.files.kind(directory) !== 'directory') {
      throw new FileError(directory, 'No such file or directory');
    }
    return options.mode === 'c'
      ? create(context, options, directory)
      : read(context, options, directory);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return finish(context, 1, { stderr: `tar: ${error.message}\n` });
  }
};

function create(
  context: ProcessContext,
  { file, gzip, names }: TarOptions,
  directory: string,
) {
  const { files } = context;
  const packed = packTar(
    names.flatMap(name => collect(files, directory, name)),
  );
  const archive = gzip ? gzipSync(packed) : packed;
  if (file === '-') return finish(context, 0, { stdout: archive });
  files.write(resolvePath(context.workingDirectory, file), archive);
  return finish(context, 0);
}

function read(
  context: ProcessContext,
  { mode, file, gzip, toOutput, names }: TarOptions,
  directory: string,
) {
  const { files, stdin, workingDirectory } = context;
  const archive =
    file === '-' ? stdin : files.read(resolvePath(workingDirectory, file));
  const all = unpack(archive, gzip);
  if (!all) return finish(context, 1, { stderr: 'tar: invalid tar magic\n' });
  const isWanted = (path: string) =>
    names.length === 0 ||
    names.some(name => path === name || path.startsWith(`${name}/`));
  const entries = all.filter(({ path }) => isWanted(path));
  if (mode === 't') {
    const lines = entries.map(
      ({ path, bytes }) => `${path}${bytes ? '' : '/'}\n`,
    );
    return finish(context, 0, { stdout: lines.join('') });
  }
  if (toOutput) {
    const parts = entries.flatMap(({ bytes }) => bytes ?? []);
    return finish(context, 0, { stdout: Buffer.concat(parts) });
  }
  for (const { path, bytes } of entries) {
    const target = `${directory}/${path}`;
    if (bytes) {
      files.makeDirectory(target.slice(0, target.lastIndexOf('/')));
      files.write(target, bytes);
    } else {
      files.makeDirectory(target);
    }
  }
  return finish(context, 0);
}

function unpack(archive: Uint8Array, gzip: boolean) {
  try {
    return unpackTar(gzip ? gunzipSync(archive) : archive);
  } catch {
    // Cut off, or not compressed at all.
    return undefined;
  }
}

/** A file, or a directory with all that is in it. */
function collect(
  files: ContainerFiles,
  directory: string,
  name: string,
): ArchiveEntry[] {
  const path = name.replace(/^\/+|\/+$/g, '');
  const at = name.startsWith('/') ? name : `${directory}/${path}`;
  const modified = files.modified(at) ?? 0;
  if (files.kind(at) !== 'directory') {
    return [{ path, bytes: files.read(at), modified }];
  }
  return [
    { path, bytes: undefined, modified },
    ...files
      .list(at)
      .flatMap(child => collect(files, directory, `${name}/${child}`)),
  ];
}
