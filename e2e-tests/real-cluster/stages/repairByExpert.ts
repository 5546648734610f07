import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { join } from 'node:path';
import { Run } from '../Run';
import { Repaired } from './Repaired';
import { writeDuring } from './writeDuring';

const LIMIT_MS = 300_000;

/** Runs Consul's documented procedure as a script, without pauses. */
export async function repairByExpert(
  run: Run,
  { namespace, name }: AppRef,
  survivors: readonly string[],
): Promise<Repaired> {
  const script = join(run.checkout, 'bench', 'scripted-expert.sh');
  const words = [namespace, name, ...survivors].join(' ');
  let said = '';
  const { firstMs } = await writeDuring(run, namespace, async () => {
    const since = performance.now();
    said = await run.kubectl.script(`set -- ${words}\n. '${script}'`, LIMIT_MS);
    return since;
  });
  const first = said.match(/^The first write .*$/m)?.[0];
  return { seconds: firstMs / 1000, said: first ?? said };
}
