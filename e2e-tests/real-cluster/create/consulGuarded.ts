import { Run } from '../Run';
import { inNamespace, mustNotTell } from './created';
import { Creation } from './creations';

/**
 * Checks that TLS and ACLs on a real Consul admit only the intended clients.
 *
 * @param told - the output of the tasks that created the app.
 */
export async function consulGuarded(
  run: Run,
  creation: Creation,
  told: string,
): Promise<void> {
  const { ref } = creation;
  const exec = (pod: string, command: string[]) =>
    run.kubectl.exec(ref.namespace, pod, command);
  const must = (pod: string, command: string[]) =>
    run.kubectl.mustExec(ref.namespace, pod, command);
  const server = `${ref.name}-0`;

  await run.report.check('guarded consul: no key is told', async () =>
    mustNotTell(run, await secretsOf(run, creation), told),
  );
  await run.report.check('guarded consul: three members, alive', async () => {
    const text = await must(server, ['consul', 'members']);
    const alive = text.match(/\balive\s+server\b/g) ?? [];
    if (alive.length !== 3) throw new Error(text);
  });
  await run.report.check('guarded consul: a key over TLS', async () => {
    await must(server, ['consul', 'kv', 'put', 'test/over-tls', 'kept']);
    const read = await must(`${ref.name}-1`, [
      'consul',
      'kv',
      'get',
      'test/over-tls',
    ]);
    if (read.trim() !== 'kept') throw new Error(`The key holds ${read}.`);
  });
  await run.report.check(
    'guarded consul: a client in plain text is refused',
    async () => {
      const said: string[] = [];
      for (const port of [8500, 8501]) {
        const { code, stdout, stderr } = await exec(server, [
          'sh',
          '-c',
          `CONSUL_HTTP_ADDR=http://127.0.0.1:${port} consul kv get test/over-tls`,
        ]);
        if (code === 0) throw new Error(`${port} answers: ${stdout}`);
        said.push(`${port}: ${stderr.trim().split('\n').pop()}`);
      }
      return said.join('; ');
    },
  );
  await run.report.check(
    'guarded consul: a client without a token reads nothing',
    async () => {
      const { code, stdout, stderr } = await exec(server, [
        'sh',
        '-c',
        'CONSUL_HTTP_TOKEN_FILE= CONSUL_HTTP_TOKEN= consul kv get test/over-tls',
      ]);
      if (code === 0) throw new Error(`It reads: ${stdout}`);
      return stderr.trim().split('\n').pop();
    },
  );
}

/** Matches runs longer than any word, including those in PEM header lines. */
const KEY = /[A-Za-z0-9+/=-]{20,}/g;

/**
 * All generated secrets: each value as stored, and each key found inside its
 * text.
 */
async function secretsOf(run: Run, creation: Creation): Promise<string[]> {
  const secrets = await run.kubectl.get([
    ...inNamespace(creation),
    ...['gossip', 'ca', 'tls', 'acl'].map(
      part => `secret/${creation.ref.name}-${part}`,
    ),
  ]);
  return secrets.flatMap(({ data }) =>
    Object.values<string>(data).flatMap(stored => {
      const text = Buffer.from(stored, 'base64').toString();
      return [stored, ...(text.match(KEY) ?? [])];
    }),
  );
}
