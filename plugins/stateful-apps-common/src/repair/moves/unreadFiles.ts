import { assessConsul } from '../../assess/consul/assessConsul';
import { createContext } from '../../assess/context/createContext';
import { listNames } from '../../assess/listNames';
import { AppInputs, RepairRun } from '../../model';
import { unreadPeers } from './unreadPeers';
import { whoReturned } from '../transitions/whoReturned';

const MAY_LIE = ' The file raft/peers.json may still lie in';

/** Whether the best server is still the one that is to lead. */
function isAwaited(run: RepairRun, inputs: AppInputs): boolean {
  const { quorum } = assessConsul(createContext(inputs));
  return !quorum.leader && !whoReturned(run, inputs);
}

/**
 * What a person does with each `peers.json` that may not have been read. By
 * that of the best server alone somebody leads: it stays, unless another one
 * leads by now, or a server is back that was left out.
 *
 * @param inputs - left out where the app is not seen.
 */
export function unreadPeersInstructions(
  run: RepairRun,
  inputs?: AppInputs,
): string {
  const unread = unreadPeers(run, inputs).map(({ pod }) => pod);
  if (unread.length === 0) return '';
  const [{ name: best }] = run.plan.survivors;
  const stays =
    unread.includes(best) && inputs !== undefined && isAwaited(run, inputs);
  const outdated = listNames(unread.filter(pod => !stays || pod !== best));
  const toDelete = outdated
    ? `${MAY_LIE} ${outdated}: delete it before Consul starts there again. If nobody leads then, ask for this repair anew.`
    : '';
  const toKeep = stays
    ? `${MAY_LIE} ${best}: leave it there, as ${best} leads by it once Consul starts again.`
    : '';
  return toDelete + toKeep;
}
