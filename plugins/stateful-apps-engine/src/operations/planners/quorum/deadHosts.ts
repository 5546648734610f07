import {
  AppInputs,
  ClaimFacts,
  listNames,
  PodFacts,
  RepairRisk,
  RepairStep,
  shellCommand,
} from '../../../common';
import { StrandedServer } from '../../../status/consul/strandedServers';
import { gatherRepairFacts } from '../../facts/gatherRepairFacts';
import { RepairFacts } from '../../facts/RepairFacts';
import { createRisk } from '../../judge/riskRules';

/** The facts of a quorum repair, as they are once it has given up the dead hosts. */
export interface Recovery {
  facts: RepairFacts;
  /** Absent if nothing is left to delete. */
  giveUp?: { step: RepairStep; risk: RepairRisk };
}

/** A PVC goes first, or the next pod would wait for the dead host again. */
function giveUpStep(
  namespace: string,
  nodes: string,
  claims: readonly ClaimFacts[],
  pods: readonly PodFacts[],
): RepairStep {
  const claimNames = claims.map(it => it.name);
  const podNames = pods.map(it => it.name);
  const parts = [
    {
      names: claimNames,
      words: 'delete PVC',
      command: shellCommand`kubectl -n ${namespace} delete pvc ${claimNames} --wait=false`,
    },
    {
      names: podNames,
      words: 'force-delete pod',
      command: shellCommand`kubectl -n ${namespace} delete pod ${podNames} --force --grace-period=0`,
    },
  ].filter(it => it.names.length > 0);
  const deletions = parts.map(it => `${it.words} ${listNames(it.names)}`);
  return {
    sentence: `Give up the data on ${nodes}: ${deletions.join(', then ')}.`,
    commands: [parts.map(it => it.command).join(' && ')],
    expects:
      'The StatefulSet recreates the pods with empty PVCs, as soon as other nodes fit them.',
    isPointOfNoReturn: true,
    action: {
      type: 'give-up-hosts',
      claims: claims.map(({ name, uid }) => ({ claim: name, claimUid: uid })),
      heldPods: pods.map(({ name, uid }) => ({ pod: name, podUid: uid })),
    },
  };
}

function giveUpRisk(
  nodes: string,
  servers: readonly StrandedServer[],
): RepairRisk {
  const names = listNames(servers.map(it => it.slot.name));
  const retained = servers
    .flatMap(it => it.volumes)
    .flatMap(it => (it.reclaimPolicy === 'Retain' ? it.name : []));
  const kept =
    retained.length > 0
      ? ` Kubernetes retains PersistentVolume ${listNames(retained)}: never bind that data again.`
      : '';
  return createRisk('HostDataGivenUp', {
    sentence: `The node-local data of ${names} on ${nodes} is given up permanently, with any writes that no surviving server has.${kept}`,
  });
}

/**
 * Gathers the facts as if the node-local volumes and the pods of hosts that are
 * confirmed off were gone. So the prechecks that must pass before `peers.json`
 * is written also pass before anything is deleted.
 *
 * @returns `undefined` for an app that is not Consul.
 */
export function gatherRecovery(inputs: AppInputs): Recovery | undefined {
  const facts = gatherRepairFacts(inputs);
  if (!facts) return undefined;
  const { survivors, stranded } = facts;
  const dead = stranded.filter(it => it.isConfirmed);
  const isInPlace = survivors.length > 0 && survivors.every(it => it.keepsData);
  if (!isInPlace || dead.length === 0) return { facts };
  const volumes = dead.flatMap(it => it.volumes.map(({ name }) => name));
  const claims = inputs.claims.filter(it =>
    volumes.includes(it.volumeName ?? ''),
  );
  const pods = dead.flatMap(({ slot: { pod }, node }) =>
    pod?.nodeName === node ? pod : [],
  );
  const after = gatherRepairFacts({
    ...inputs,
    pods: inputs.pods.filter(({ uid }) => pods.every(it => it.uid !== uid)),
    claims: inputs.claims.filter(it => !claims.includes(it)),
    persistentVolumes: inputs.persistentVolumes.filter(
      it => !volumes.includes(it.name),
    ),
  })!;
  const undeleted = claims.filter(it => !it.deletionTimestamp);
  if (undeleted.length + pods.length === 0) return { facts: after };
  const nodes = listNames([...new Set(dead.map(it => it.node))]);
  return {
    facts: after,
    giveUp: {
      step: giveUpStep(inputs.ref.namespace, nodes, undeleted, pods),
      risk: giveUpRisk(nodes, dead),
    },
  };
}
