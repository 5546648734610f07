import { actionContext } from '../../../__testUtils__/actionContext';

export const CLAIM = 'data-db-0';
export const TERMINATING = { deletionTimestamp: '2026-11-22T10:00:00Z' };
export const SWAP = {
  claim: CLAIM,
  claimUid: 'claim',
  pod: 'db-0',
  volume: 'old',
  source: 'staged',
};

export const volume = claimRef => ({
  metadata: { resourceVersion: '7' },
  spec: { persistentVolumeReclaimPolicy: 'Retain', claimRef },
  status: { phase: claimRef.uid ? 'Bound' : 'Available' },
});

/** The context of an action before `SWAP`: `CLAIM` is bound to `old`, and `new` is reserved for it. */
export function swapContext() {
  const context = actionContext({
    [CLAIM]: {
      metadata: { uid: 'claim' },
      spec: { volumeName: 'old' },
      status: { phase: 'Bound' },
    },
    'db-0': { metadata: { uid: 'pod' }, spec: { nodeName: 'a' } },
    old: volume({ name: CLAIM, uid: 'claim' }),
    new: volume({ name: CLAIM }),
  });
  context.run.steps.push({
    notes: [{ incoming: { claim: CLAIM, volume: 'new' } }],
  });
  return context;
}
