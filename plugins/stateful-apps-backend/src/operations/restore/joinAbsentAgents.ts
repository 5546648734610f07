import {
  BackupManifest,
  ClientAgent,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { CatalogEntry } from '@stateful-apps/engine/backups';
import chunk from 'lodash/chunk';
import { isIP, isIPv6 } from 'node:net';
import { ActionContext } from '../actions/ActionContext';
import { pickServer } from '../actions/backupSource';
import { readPod } from '../actions/pods';

/** The catalog does not record an agent's gossip port, so Consul's default is assumed. */
const GOSSIP_PORT = 8301;

/** Limits the requests for pods and the joins. Gossip spreads from these agents to the others. */
const MAX_POD_LOOKUPS = 50;
const MAX_JOINS = 128;
const JOIN_BATCH = 32;

const POD_NAME = /^[a-z0-9][a-z0-9.-]{0,252}$/;

/** Joining the agents of another cluster would merge the two gossip pools. */
export function isOwnBackup(
  { run }: ActionContext,
  { app, trigger }: BackupManifest,
): boolean {
  return (
    stringifyAppRef(app) === stringifyAppRef(run.ref) &&
    !run.plan.backup?.isForeign &&
    trigger !== 'upload'
  );
}

/**
 * Joins the backup's client agents that gossip does not know. An address may
 * belong to another cluster's agent by now. It is joined only if the gossip key
 * keeps strangers out, or if the pod with the agent's name still has it.
 *
 * @returns the agents whose pods still exist.
 */
export async function joinAbsentAgents(
  context: ActionContext,
  absent: Array<[string, CatalogEntry]>,
): Promise<ClientAgent[]> {
  const { gateway, signal } = context;
  const isEncrypted = [...(context.inputs()?.probes.values() ?? [])].some(
    probe => probe.kind === 'consul' && probe.config?.encrypt,
  );
  const running: ClientAgent[] = [];
  const others: ClientAgent[] = [];
  let lookups = 0;
  for (const [name, { address }] of absent) {
    if (!isIP(address)) continue;
    const hasPod =
      POD_NAME.test(name) &&
      lookups++ < MAX_POD_LOOKUPS &&
      (await readPod(context, name))?.status?.podIP === address;
    if (hasPod) running.push(toAgent(name, address, GOSSIP_PORT));
    else if (isEncrypted) others.push(toAgent(name, address, GOSSIP_PORT));
  }
  const agents = [...running, ...others].slice(0, MAX_JOINS);
  for (const batch of chunk(agents, JOIN_BATCH)) {
    // The members show afterwards who answered, so a refusal is no error.
    await gateway.run(
      pickServer(context),
      { command: 'join-agents', addresses: batch.map(it => it.address) },
      { signal },
    );
  }
  return running;
}

export function toAgent(name: string, ip: string, port: number): ClientAgent {
  return { name, address: `${isIPv6(ip) ? `[${ip}]` : ip}:${port}` };
}
