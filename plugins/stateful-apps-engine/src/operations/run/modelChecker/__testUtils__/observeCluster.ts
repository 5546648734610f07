import { ConsulProbe } from '../../../../common';
import { nextRaftRecord } from '../../../../status/records/nextRaftRecord';
import { entriesOf } from './logs';
import { observe } from './observe';
import { World } from './World';

/** The backend observes the cluster and updates its records. */
export function observeCluster(world: World): World {
  const inputs = observe(world);
  const record = nextRaftRecord(world.record, inputs);
  if (record) world.record = record;
  const probes = [...inputs.probes.values()] as ConsulProbe[];
  const seen = world.servers
    .filter(({ id }) => probes.some(({ nodeId }) => nodeId === id))
    .map(({ log }) => entriesOf(log))
    .join('');
  world.told = [...world.acknowledged]
    .filter(entry => world.told.includes(entry) || seen.includes(entry))
    .join('');
  if (probes.some(({ leader }) => leader)) world.lossSeen = 'no';
  else if (world.lossSeen === 'no') world.lossSeen = 'now';
  return world;
}
