import { root } from './paths.mjs';

/**
 * Patterns for the path in a system error, in the formats of npm and Node.js.
 */
const PATHS = [
  /^npm \S+ path (.+)$/m,
  /(?:ENOSPC|EDQUOT|EACCES|EPERM|EROFS): .*?'(.+?)'/,
];

function findPath(output) {
  for (const pattern of PATHS) {
    const found = pattern.exec(output);
    if (found) return found[1];
  }
  return root;
}

/** Error patterns, each with an explanation that takes the affected path. */
const CAUSES = [
  [
    /ENOSPC|no space left on device/i,
    path => `there is no space left on the disk that holds ${path}`,
  ],
  [
    /EDQUOT|disk quota exceeded/i,
    path => `your disk quota is exceeded in ${path}`,
  ],
  [
    /EACCES|EPERM|EROFS|permission denied|read-only file system/i,
    path => `${path} is not writable`,
  ],
  [
    /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|ERR_SOCKET|network request failed|RequestError|socket hang up/i,
    () =>
      'the npm registry cannot be reached; check the network, and the proxy and registry in your npm settings (npm config list)',
  ],
  [
    /YN0028|lockfile would have been modified/i,
    () =>
      'yarn.lock does not match the package.json files; run "yarn install" and commit yarn.lock',
  ],
  [
    /YN0041|YN0033/,
    () =>
      'the npm registry requires a token, and yarn does not read it from your npm settings; set YARN_NPM_AUTH_TOKEN and YARN_NPM_ALWAYS_AUTH=true',
  ],
  [
    /E401|E403/,
    () =>
      'the npm registry rejected the credentials; check the token in your npm settings (npm config list)',
  ],
  [/E404|YN0035/, () => 'the configured npm registry lacks a package'],
];

/**
 * The cause of a system error as a clause, or `undefined` for any other error.
 */
export function explainSystemError(error) {
  if (typeof error?.syscall !== 'string') return undefined;
  const cause = CAUSES.find(([pattern]) => pattern.test(error.code));
  return cause?.[1](error.path ?? root);
}

/**
 * The cause of a failed fetch or install as a clause, from the program's
 * output. Falls back to the last line of the output.
 */
export function explainFailure(output) {
  for (const [pattern, explain] of CAUSES) {
    if (pattern.test(output)) return explain(findPath(output));
  }
  const lines = output.split('\n').filter(line => line.trim() !== '');
  return lines.at(-1)?.trim() ?? 'there was no output';
}
