import { applyCompliant, barePod } from '../cluster/compliant';
import { ShellResult } from '../shell';
import { Run } from '../Run';
import { inNamespace } from './created';
import { Creation } from './creations';

/** An unauthorized Consul agent. */
export interface Stranger {
  name: string;
  log(): Promise<string>;
  exec(command: string[]): Promise<ShellResult>;
}

/** Starts an agent that tries to join the app's first server, for as long as `look` takes. */
export async function joinAsStranger(
  run: Run,
  creation: Creation,
  args: string[],
  look: (stranger: Stranger) => Promise<string>,
): Promise<string> {
  const name = 'stranger';
  const where = inNamespace(creation);
  const { namespace } = creation.ref;
  const [pod] = await run.kubectl.get([...where, `pod/${creation.ref.name}-0`]);
  await applyCompliant(run.kubectl, namespace, [
    barePod(name, {
      image: 'hashicorp/consul:1.22',
      args: [
        'agent',
        '-data-dir=/consul/data',
        `-retry-join=${pod.status.podIP}`,
        '-retry-interval=2s',
        ...args,
      ],
    }),
  ]);
  try {
    return await look({
      name,
      log: () => run.kubectl.run([...where, 'logs', name]),
      exec: command => run.kubectl.exec(namespace, name, command),
    });
  } finally {
    await run.kubectl.run([
      ...[...where, 'delete', 'pod', name, '--grace-period=0', '--force'],
    ]);
  }
}
