import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clientAccessScript } from './clientAccess';

const ref = { namespace: 'shop', name: 'kv' };

/** Records its arguments, and answers as kubectl and Consul do. */
const KUBECTL = String.raw`kubectl() {
  printf '%s|' "$@" >> calls; echo >> calls
  case "$*" in
    *'get secret'*) printf 'the CA' | base64 ;;
    *'token create'*) printf 'AccessorID:       public\nSecretID:         private\nLocal:            false\n' ;;
  esac
}`;

describe('the commands for a client', () => {
  it('save the CA and a token, and print no secret', () => {
    const cwd = mkdtempSync(join(tmpdir(), 'client-access-'));
    const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
    try {
      const script = clientAccessScript(ref, { tls: true, acls: true });
      const output = execFileSync('sh', ['-ec', `${KUBECTL}\n${script}`], {
        cwd,
        encoding: 'utf8',
      });
      expect(output).toBe('');
      expect(read('kv-ca.crt')).toBe('the CA');
      expect(read('my-client.token')).toBe('private\n');
      expect(statSync(join(cwd, 'my-client.token')).mode % 0o1000).toBe(0o600);
      const acl = '-n|shop|exec|kv-0|-c|consul|--|consul|acl';
      expect(read('calls').trim().split('\n')).toEqual([
        String.raw`-n|shop|get|secret|kv-tls|-o|jsonpath={.data.ca\.crt}|`,
        `${acl}|policy|create|-name|my-client|-rules|key_prefix "my-client/" { policy = "write" }|`,
        `${acl}|token|create|-policy-name|my-client|`,
      ]);
    } finally {
      rmSync(cwd, { recursive: true });
    }
  });

  it.each([
    [true, false, /^# .*\nkubectl .*kv-ca\.crt$/],
    [false, true, /^# Create a policy(?![^]*ca\.crt)/],
    [false, false, /^$/],
  ])('fit tls: %s and acls: %s', (tls, acls, expected) => {
    expect(clientAccessScript(ref, { tls, acls })).toMatch(expected);
  });
});
