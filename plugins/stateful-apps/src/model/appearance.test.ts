import { Translate } from '../translations/Translate';
import { storageAppearance } from './appearance';

const t = ((key: string) => key) as Translate;

it.each([
  ['dies-with-node', 'protected', 'yes', 'fleet.storage.onNode', 'quiet'],
  ['dies-with-pod', 'local', 'no', 'fleet.storage.inPod', 'quiet'],
  ['dies-with-node', 'protected', 'no', 'board.volumes.diesWithNode', 'quiet'],
  ['dies-with-node', 'local', 'no', 'board.volumes.diesWithNode', 'warn'],
  ['dies-with-node', 'failing', 'yes', 'board.volumes.diesWithNode', 'warn'],
  ['dies-with-pod', 'unprotected', 'yes', 'board.volumes.diesWithPod', 'warn'],
  ['unknown', 'unknown', 'yes', 'board.volumes.unknown', 'unknown'],
])(
  'shows storage that is %s, if %s and a copy outlives the node: %s, as %s in %s',
  (storage, state, node, text, tone) => {
    const protection = { state, survives: { pvc: 'yes', node } };
    expect(storageAppearance({ storage, protection }, t)).toEqual({
      text,
      tone,
    });
  },
);
