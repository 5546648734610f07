import { listFirst } from '../lib/format';
import { RepairRun } from '../model';
import { knownLosses } from './dataLoss';

const DONE = 'All steps are done.';

function describeRecovery(run: RepairRun): string {
  const { survivors, loss } = run.plan;
  const known = knownLosses(run);
  const since = loss?.highest ? ` after ${loss.highest.at}` : '';
  return [
    `Recovered the data of ${
      survivors[0]?.name ?? 'the surviving server'
    }. Every server has it and accepts writes.`,
    ...known,
    `Any writes${since} that only the lost servers had are lost.`,
  ].join(' ');
}

/** What a run has achieved once all its steps are done and verified. */
export function describeResult(run: RepairRun): string {
  const { request, plan, ref, steps } = run;
  const actions = plan.steps.flatMap(({ action }) => action ?? []);
  switch (request.repair) {
    case 'quorum':
      return describeRecovery(run);
    case 'upgrade': {
      const { version } =
        steps.flatMap(it => it.notes).find(it => it.version) ?? {};
      return `All servers run ${
        version ? `Consul ${version}` : request.image
      }.`;
    }
    case 'add-storage':
      return `All servers keep their data on PVCs. Add the PVC template to the manifest that you deploy ${ref.name} from.`;
    case 'snapshot-volumes': {
      const { length } = actions.flatMap(it =>
        it.type === 'take-snapshots' ? it.manifests : [],
      );
      // A snapshot can start without its plan being shown, so the result repeats the plan's caveats.
      return [
        `${length === 1 ? '1 snapshot is' : `${length} snapshots are`} taken.`,
        'Writes can resume. A restore is possible once the state is Ready.',
        ...(plan.notes ?? []),
      ].join(' ');
    }
    case 'restore-volumes': {
      const claims = actions.flatMap(it =>
        it.type === 'swap-volumes' ? it.swaps.map(({ claim }) => claim) : [],
      );
      return claims.length > 0
        ? `Restored PVC ${listFirst(claims)} from ${request.snapshot}.`
        : DONE;
    }
    case 'rescue-claim':
      return `PVC ${request.claim} is bound to its volume again, with its data.`;
    case 'restart-pod':
      return `Replaced pod ${ref.name}-${request.ordinal}.`;
    case 'release-pod':
      return `Force-deleted pod ${ref.name}-${request.ordinal}.`;
    case 'refresh-volume':
      return `Deleted the data of ${ref.name}-${request.ordinal}, and resynced it from the other servers.`;
    case 'recreate-claim':
      return `Recreated the lost PVC of ${ref.name}-${request.ordinal}, empty.`;
    case 'restart':
      return 'The rolling restart has finished.';
    case 'roll-back':
      return 'The earlier pod template is restored.';
    case 'update':
      return 'The settings are applied.';
    case 'scale':
      return `${ref.name} has ${request.replicas} ${
        request.replicas === 1 ? 'replica' : 'replicas'
      }.`;
    case 'expand-volumes': {
      const claims = actions.flatMap(it =>
        it.type === 'expand-claims' ? it.claims.map(({ claim }) => claim) : [],
      );
      return claims.length > 0
        ? `Expanded PVC ${listFirst(claims)} to ${request.size}.`
        : DONE;
    }
    case 'renew-certificate':
      return 'The servers have a new certificate.';
    case 'delete-claim':
      return `Deleted PVC ${request.claim}.`;
    case 'delete-snapshot':
      return `Deleted the snapshots of ${request.snapshot}.`;
    case 'remove-peer':
      return 'Removed the stale Raft peer.';
    case 'force-leave':
      return 'Removed the failed member.';
    default:
      return DONE;
  }
}
