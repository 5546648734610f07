import { RepairStep } from '../../model';
import { RepairFacts } from '../facts/RepairFacts';
import { awaitLeaderStep } from './awaitLeader';
import { awaitVotersStep } from './awaitVoters';
import { cleanCatalogStep } from '../consul/steps/cleanCatalog';
import { peersOf } from './peersOf';
import { recoverCommands } from '../consul/steps/commands';
import { saveDataStep } from './saveData';
import { verifyStep } from '../consul/steps/sharedSteps';

/** The survivors are told that they are all there is. @internal */
export function restartInPlaceSteps(facts: RepairFacts): RepairStep[] {
  const { survivors, context } = facts;
  const [best] = survivors;
  const names = survivors.map(({ name }) => name);
  const peers = peersOf(
    survivors.map(({ nodeId: id, address }) => ({ id, address })),
  );
  const votes =
    names.length > 1
      ? ` Only ${best.name} votes at first, as nobody is further ahead; the others do once they have what it has.`
      : '';
  return [
    saveDataStep(facts),
    {
      sentence: `Tell ${names.join(
        ' and ',
      )} who is left in raft, and restart Consul at once where it is. The pods stay: deleting one would have it leave.${votes}`,
      commands: recoverCommands(
        context.set,
        survivors.map(({ pin }) => pin),
        peers,
      ),
      expects: `The containers start again, and their logs say “found peers.json file, recovering Raft configuration”. Do not stop in between: the file raft/peers.json is read at the next start, whenever that is. If you have to, remove it again.`,
      isPointOfNoReturn: true,
      action: {
        type: 'recover-peers',
        servers: survivors.map(({ pin }) => pin),
        peers,
      },
    },
    awaitLeaderStep(facts, best.name, `${best.name} leads.`),
    cleanCatalogStep(facts, best.name, false),
    awaitVotersStep(facts, best.name),
    verifyStep(facts),
  ];
}
