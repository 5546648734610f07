import { RepairStep } from '../../model';
import { RepairFacts } from '../facts';
import { awaitLeader } from './awaitLeader';
import { awaitVoters } from './awaitVoters';
import { mendCatalog } from './mendCatalog';
import { peersOf } from './peersOf';
import { recoverCommands } from './recoverCommands';
import { saveData } from './saveData';
import { verify } from './verify';

/** The survivors are told that they are all there is. @internal */
export function restartInPlace(facts: RepairFacts): RepairStep[] {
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
    saveData(facts),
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
    awaitLeader(facts, best.name, `${best.name} leads.`),
    mendCatalog(facts, best.name, false),
    awaitVoters(facts, best.name),
    verify(facts),
  ];
}
