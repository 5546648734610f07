const REF = /^[A-Za-z0-9_][A-Za-z0-9_./+-]{0,254}$/;

/**
 * Validates a branch, tag or commit by the rules of `git check-ref-format`,
 * with a narrower character set.
 *
 * @returns an error message, or `undefined` if it is valid.
 */
export function checkGitRef(ref: string): string | undefined {
  const wrong =
    !REF.test(ref) || /\.\.|\/\/|\/\.|\.lock(?:\/|$)|[./]$/.test(ref);
  return wrong
    ? `${JSON.stringify(ref.slice(0, 80))} is not a valid branch, tag or commit. Use letters, digits and \`_./+-\`, without a leading \`-\`, for example \`main\`.`
    : undefined;
}

/**
 * An allowlist: none of these characters is special to a shell, git options or
 * Kubernetes' `$(VAR)`.
 */
const PATH = /^(?:\/[A-Za-z0-9._~+-]+)+\/?$/;
const HOST = /^[A-Za-z0-9](?:[-A-Za-z0-9.]*[A-Za-z0-9])?(?::\d{1,5})?$/;
const PREFIX = 'https://';

/** A branch or file on GitHub, GitLab, Bitbucket or Gitea. A GitLab subgroup may be named `tree`, so the host counts. */
const BROWSER_PAGE =
  /^(https:\/\/(?:www\.)?(?:github|bitbucket)\.[^/]+\/[^/]+\/[^/]+|.+(?=\/-\/|\/src\/branch\/))(?:\/-)?\/(?:tree|blob|commits?|src(?:\/branch)?|releases\/tag)\/([^/]+)/;

/**
 * Validates a repository URL. It must use HTTPS and contain no secret, because
 * it is visible in the manifest.
 *
 * @returns an error message that does not repeat the URL, or `undefined` if it
 * is valid.
 */
export function checkGitRepository(url: string): string | undefined {
  if (url.length > 512) return 'The repository URL exceeds 512 characters.';
  if (!url.startsWith(PREFIX)) {
    return 'The repository URL must begin with `https://`.';
  }
  const rest = url.slice(PREFIX.length);
  const slash = rest.indexOf('/');
  const host = slash < 0 ? rest : rest.slice(0, slash);
  const path = slash < 0 ? '' : rest.slice(slash);
  if (host.includes('@')) {
    return 'The repository URL contains a user or password, which would be visible in the manifest. Use a repository that can be cloned without credentials.';
  }
  if (/[?#]/.test(url)) {
    return 'The repository URL has a query or fragment, which may contain a token. Remove it; git does not need it.';
  }
  if (!HOST.test(host)) return 'The repository URL has an invalid host name.';
  if (!PATH.test(path) || /(?:^|\/)\.\.?(?:\/|$)/.test(path)) {
    return 'The path of the repository URL may contain only letters, digits and `._~+-`, for example `https://example.com/team/sites`.';
  }
  const [, repository, ref] = BROWSER_PAGE.exec(url) ?? [];
  if (repository) {
    return `This is the URL of a web page, which git cannot clone. Use the repository \`${repository}\` and the ref \`${ref}\`, or the branch's full name.`;
  }
  return undefined;
}
