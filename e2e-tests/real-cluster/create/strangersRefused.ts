import { Run } from '../Run';
import { eventually } from '../settle';
import { inNamespace } from './created';
import { Creation } from './creations';
import { joinAsStranger } from './joinAsStranger';

/** Encrypted gossip and TLS keep out agents that lack the key or a certificate. */
export async function strangersRefused(
  run: Run,
  creation: Creation,
): Promise<void> {
  const { namespace, name } = creation.ref;
  const listMembers = () =>
    run.kubectl.mustExec(namespace, `${name}-0`, ['consul', 'members']);
  await run.report.check(
    'guarded consul: a server without the gossip key is refused',
    () =>
      joinAsStranger(run, creation, ['-server'], async stranger => {
        const complaint = await eventually(60_000, async () => {
          const log = await stranger.log();
          const line = log
            .split('\n')
            .find(each =>
              /(failed|error).*join|join.*(failed|error)/i.test(each),
            );
          if (!line) throw new Error(`It says nothing of joining:\n${log}`);
          return line;
        });
        const members = await listMembers();
        if (members.includes(stranger.name)) throw new Error(members);
        return complaint.slice(0, 200);
      }),
  );
  await run.report.check(
    'guarded consul: an agent with the gossip key and no certificate is refused',
    async () => {
      const key = await gossipKey(run, creation);
      return joinAsStranger(
        run,
        creation,
        [`-encrypt=${key}`],
        async stranger => {
          await eventually(60_000, async () => {
            const members = await listMembers();
            if (!members.includes(stranger.name)) throw new Error(members);
          });
          // Needs no token, so only TLS can block it.
          const asked = await stranger.exec(['consul', 'catalog', 'services']);
          await stranger.exec(['consul', 'leave']);
          if (asked.code === 0) throw new Error(`It reads: ${asked.stdout}`);
          if (/ACL|Permission denied/i.test(asked.stderr)) {
            throw new Error(`TLS lets it in: ${asked.stderr}`);
          }
          return asked.stderr.trim().slice(0, 200);
        },
      );
    },
  );
}

async function gossipKey(run: Run, creation: Creation): Promise<string> {
  const [{ data }] = await run.kubectl.get([
    ...[...inNamespace(creation), `secret/${creation.ref.name}-gossip`],
  ]);
  const [text] = Object.values(data as Record<string, string>);
  return JSON.parse(Buffer.from(text, 'base64').toString()).encrypt;
}
