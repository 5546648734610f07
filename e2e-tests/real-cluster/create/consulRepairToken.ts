import { readFile, writeFile } from 'node:fs/promises';
import { documentedCommands } from '../documented';
import { RepairApiDriver } from '../repair/RepairApiDriver';
import { Run } from '../Run';
import { eventually } from '../settle';
import {
  canTransferLeadership,
  readConsulVersion,
  requireTransferLeader,
} from '../truth/consulVersion';
import { Creation } from './creations';

/**
 * Consul with TLS and ACLs can be repaired only with a token that has the
 * required ACL permissions.
 */
export async function consulRepairToken(
  run: Run,
  { ref }: Creation,
): Promise<void> {
  const { repairTokenFile, tokenFile } = run.access(ref);
  const desk = new RepairApiDriver(run, ref);
  const check = (name: string, look: () => Promise<string>) =>
    run.report.check(`repair token: ${name}`, look);
  await run.allowRepairing(ref.namespace);
  const version = await readConsulVersion(run, ref.namespace, `${ref.name}-0`);
  /**
   * Approves a restart of the leader's pod. That transfers leadership first,
   * which requires an ACL token.
   */
  const restartLeader = () =>
    eventually(60_000, async () => {
      const { identities } = await run.api.app(ref);
      const leader = identities.find(({ member }) => member?.raft === 'leader');
      if (!leader) throw new Error('There is no leader.');
      const { name, ordinal } = leader;
      const request = { repair: 'restart-pod', ordinal } as const;
      const plan = await desk.planned(request);
      if (
        canTransferLeadership(version) &&
        !plan.steps.some(({ action }) => action?.type === 'transfer-leader')
      ) {
        throw new Error(`${name} leads, and has not said so itself yet.`);
      }
      return desk.approveRead(request, plan);
    });
  const denied = (words: RegExp) => {
    // Without the transfer, a restart needs no ACL token.
    requireTransferLeader(version);
    return desk.denied(restartLeader(), words);
  };

  await check('refused without one', () =>
    denied(/409 .*repairToken.*Nothing was changed/),
  );
  await writeFile(repairTokenFile, '00000000-0000-4000-8000-000000000000');
  await check('refused with one that Consul does not know', () =>
    denied(/409 .*ACL not found.*Nothing was changed/),
  );
  await writeFile(repairTokenFile, await readFile(tokenFile, 'utf8'));
  await check('refused with one that may only read', () =>
    denied(/409 .*lacks operator:write.*Nothing was changed/),
  );
  await check('the documented one restarts the leader', async () => {
    const script = await documentedCommands(
      run.checkout,
      'consul-access.md',
      'Create a repair token',
    );
    const output = await run.kubectl.script(
      script
        .replaceAll('registry', ref.name)
        .replaceAll('-n course', `-n ${ref.namespace}`),
    );
    const token = /^SecretID:\s+(\S+)$/m.exec(output)?.[1];
    if (!token) throw new Error(`No SecretID in:\n${output}`);
    await writeFile(repairTokenFile, token);
    return desk.done(await restartLeader());
  });
}
