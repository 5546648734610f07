import { execFileSync } from 'node:child_process';

/**
 * Shell stubs. `kubectl` answers `whoami` and otherwise prints its last
 * argument; `date` prints a fixed time; `argocd` has no sync to terminate.
 */
const PROGRAMS = `kubectl() {
  if [ "$2" = whoami ]; then echo "$WHO"; return; fi
  if [ "$3" = wait ]; then return; fi
  while [ $# -gt 1 ]; do shift; done
  printf %s "$1"
}
date() { echo "$NOW"; }
argocd() {
  if [ "$2" = terminate-op ]; then echo 'No operation is in progress' >&2; return 20; fi
}
flux() { :; }`;

/** The annotation that a command sets when this user runs it at this time. */
export function annotatedBy(
  command: string,
  who = 'ada',
  now = '',
): Record<string, string> {
  const script = `${PROGRAMS}\n${command}`;
  const env = { ...process.env, WHO: who, NOW: now };
  const word = execFileSync('sh', ['-c', script], {
    env,
    stdio: 'pipe',
  }).toString();
  const [, key, value] = /^([^=]+)=(.*)$/.exec(word)!;
  return { [key]: value };
}
