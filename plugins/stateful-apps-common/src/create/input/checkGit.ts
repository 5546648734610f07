const REF = /^[A-Za-z0-9_][A-Za-z0-9_./+-]{0,254}$/;

/**
 * Whether this can name a branch, a tag or a commit, by the rules of
 * `git check-ref-format` and without the characters that only cause trouble.
 *
 * @returns what is wrong, in one sentence; `undefined` if nothing is.
 * @public
 */
export function checkGitRef(ref: string): string | undefined {
  const wrong =
    !REF.test(ref) || /\.\.|\/\/|\/\.|\.lock(?:\/|$)|[./]$/.test(ref);
  return wrong
    ? `${JSON.stringify(
        ref.slice(0, 80),
      )} is no name of a branch, a tag or a commit: letters, digits and \`_./+-\`, not beginning with \`-\`, for example \`main\`.`
    : undefined;
}

/** Written out: nothing in it means anything to a shell, to git's options or to Kubernetes' `$(VAR)`. */
const PATH = /^(?:\/[A-Za-z0-9._~+-]+)+\/?$/;
const HOST = /^[A-Za-z0-9](?:[-A-Za-z0-9.]*[A-Za-z0-9])?(?::\d{1,5})?$/;
const PREFIX = 'https://';

/**
 * Whether a repository may be cloned from this address: over HTTPS, and with
 * nothing secret in it, as it stands in the manifest for all to read.
 *
 * @returns what is wrong, in one sentence that does not repeat the address;
 * `undefined` if nothing is.
 * @public
 */
export function checkGitRepository(url: string): string | undefined {
  if (url.length > 512) return 'The address has more than 512 characters.';
  if (!url.startsWith(PREFIX)) {
    return 'The address of the repository must begin with `https://`.';
  }
  const rest = url.slice(PREFIX.length);
  const slash = rest.indexOf('/');
  const host = slash < 0 ? rest : rest.slice(0, slash);
  const path = slash < 0 ? '' : rest.slice(slash);
  if (host.includes('@')) {
    return 'The address has a user or a password in it. It would stand in the manifest for all to read: use a repository that can be cloned without one.';
  }
  if (/[?#]/.test(url)) {
    return 'The address has a query or a fragment, which may carry a token and which git does not need: leave it out.';
  }
  if (!HOST.test(host)) return 'The address has no well-formed host name.';
  if (!PATH.test(path) || /(?:^|\/)\.\.?(?:\/|$)/.test(path)) {
    return 'The path of the address may have letters, digits and `._~+-` in its parts, for example `https://github.com/course/two-sites`.';
  }
  return undefined;
}
