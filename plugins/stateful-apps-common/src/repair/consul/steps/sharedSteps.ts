import { RepairStep } from '../../../model';
import { execCommand } from '../../../shell/execIn';
import { RepairFacts } from '../../facts/RepairFacts';
import { usesAcls } from '../../facts/usesAcls';
import { consulCli } from '../../steps/consulCli';

const KEY = 'stateful-apps/repaired';

/**
 * Of a leader alone nobody can tell that the servers agree. Where the API wants
 * a token or a certificate, the plugin may have none, and leaves it to a person.
 *
 * @internal
 */
export function verifyStep({ context, survivors }: RepairFacts): RepairStep {
  const { set, slots, inputs } = context;
  const pods = slots.flatMap(({ role, name }) =>
    role === 'replica' ? [name] : [],
  );
  const kv = (pod: string, words: string) =>
    execCommand(set, pod, `${consulCli(set)} kv ${words}`);
  const onEach = (command: string) =>
    `for pod in ${pods.join(' ')}; do ${command}; done`;
  const [{ name }] = survivors;
  const last = `${pods.at(-1)}-${inputs.now}`;
  const read = kv('$pod', `get -stale ${KEY}`);
  return {
    sentence: `Write and read with every server, and compare their records.${whoDoes(
      usesAcls(inputs),
      set.app.endpoint?.scheme === 'https',
    )}`,
    commands: [
      onEach(kv('$pod', `put ${KEY} $pod-${inputs.now}`)),
      onEach(`${read} | grep ${last} || echo "$pod does not have it"`),
      onEach(`${kv('$pod', 'export -stale')} | sha256sum`),
      kv(name, `delete ${KEY}`),
    ],
    expects:
      'Every server has what was written last, and the keys of before: while nobody writes, the digest of each is the same.',
    action: { type: 'verify' },
  };
}

function whoDoes(hasAcl: boolean, hasTls: boolean): string {
  if (hasAcl) {
    return ' Without a repairToken it is left to you, with a token of yours; docs/consul-access.md shows how the commands get it.';
  }
  return hasTls ? ' Without a ca for Consul’s API it is left to you.' : '';
}
