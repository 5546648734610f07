import { ContainerFiles } from '../ContainerFiles';
import { GitError } from './GitError';
import { Repository } from './repositories';

/** Writes the files of a repository, or those below the paths that are named. Throws {@link GitError}. */
export function checkOut(
  repository: Repository,
  paths: readonly string[],
  target: string,
  files: ContainerFiles,
): void {
  const wanted = paths.map(path => ({
    path,
    prefix: path.replace(/^(\.\/)+|\/+$|^\.$/g, ''),
  }));
  const isBelow = (file: string, prefix: string) =>
    prefix === '' || file === prefix || file.startsWith(`${prefix}/`);
  const all = [...repository.files];
  for (const { path, prefix } of wanted) {
    if (!all.some(([file]) => isBelow(file, prefix))) {
      throw new GitError(
        `error: pathspec '${path}' did not match any file(s) known to git`,
        1,
      );
    }
  }
  for (const [path, content] of all) {
    if (
      wanted.length > 0 &&
      !wanted.some(({ prefix }) => isBelow(path, prefix))
    ) {
      continue;
    }
    const slash = path.lastIndexOf('/');
    if (slash > 0) files.makeDirectory(`${target}/${path.slice(0, slash)}`);
    files.write(`${target}/${path}`, content);
  }
}
