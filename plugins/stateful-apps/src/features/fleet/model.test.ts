import { Translate } from '../../translations/Translate';
import { fleetRow } from './model';

const t = ((key: string) => key) as Translate;
const lost = (what: string) => `fleet.storage.lostWith.dies-with-${what}`;

it.each([
  ['dies-with-node', 'protected', 'yes', 'fleet.storage.onNode', 'quiet'],
  ['dies-with-pod', 'local', 'no', 'fleet.storage.inPod', 'quiet'],
  ['dies-with-node', 'protected', 'no', lost('node'), 'quiet'],
  ['dies-with-node', 'local', 'no', lost('node'), 'warn'],
  ['dies-with-node', 'failing', 'yes', lost('node'), 'warn'],
  ['dies-with-pod', 'unprotected', 'yes', lost('pod'), 'warn'],
  ['unknown', 'unknown', 'yes', 'board.volumes.unknown', 'unknown'],
])(
  'shows storage that is %s, if %s and a copy outlives the node: %s, as %s in %s',
  (storage, state, node, text, tone) => {
    const protection = { state, survives: { pvc: 'yes', node } };
    const row = fleetRow(
      { id: 'a/b/c', identities: 'h', storage, protection },
      t,
    );
    expect([row.storage, row.storageTone]).toEqual([text, tone]);
  },
);
