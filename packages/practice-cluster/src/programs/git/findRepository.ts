import { GitError } from './GitError';
import { Repository, repositories } from './repositories';

/** The repository at a URL that has the branch, tag or commit `ref`. Throws {@link GitError}. */
export function findRepository(url: string, ref: string): Repository {
  const repository = repositories.get(url.replace(/(\.git)?\/*$/, ''));
  if (!repository) {
    const host = /^\w+:\/\/([^/]+)/.exec(url)?.[1] ?? url;
    throw new GitError(
      `fatal: unable to access '${url}/': Could not resolve host: ${host}`,
      128,
    );
  }
  const known = ['HEAD', repository.branch, repository.commit];
  if (!known.includes(ref.replace(/^refs\/heads\//, ''))) {
    throw new GitError(`fatal: couldn't find remote ref ${ref}`, 128);
  }
  return repository;
}
