import { Command } from '../Command';
import { FileError } from '../FileError';
import { finish } from '../finish';
import { resolvePath } from '../resolvePath';

/** `find [-H] DIRECTORY [-name NAME -prune -o] -type f [-exec COMMAND... {} +]` */
export const find: Command = context => {
  const { files, workingDirectory } = context;
  // There are no symbolic links for -H to follow.
  const [root = '.', ...words] = context.argv.slice(
    context.argv[1] === '-H' ? 2 : 1,
  );
  const prunes = /^-name \S+ -prune -o /.test(words.join(' '));
  const pruned = prunes ? words.splice(0, 4)[1] : undefined;
  if (!/^-type f( -exec .+ \{\} \+)?$/s.test(words.join(' '))) {
    return finish(context, 1, {
      stderr:
        'find: only -name NAME -prune -o, -type f and -exec {} + are simulated\n',
    });
  }
  const walk = (path: string): string[] => {
    const at = resolvePath(workingDirectory, path);
    if (files.kind(at) === 'file') return [path];
    return files
      .list(at)
      .filter(name => name !== pruned)
      .flatMap(name => walk(`${path.replace(/\/$/, '')}/${name}`));
  };
  let found: string[];
  try {
    found = walk(root);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return finish(context, 1, { stderr: `find: ${error.message}\n` });
  }
  const command = words.slice(3, -2);
  if (command.length === 0 || found.length === 0)
    return finish(context, 0, { stdout: found.map(it => `${it}\n`).join('') });
  context.spawn({
    argv: [...command, ...found],
    env: context.env,
    workingDirectory,
    stdout: output => context.stdout(output),
    stderr: output => context.stderr(output),
    onExit: code => context.exit(code === 0 ? 0 : 1),
  });
  return {};
};
