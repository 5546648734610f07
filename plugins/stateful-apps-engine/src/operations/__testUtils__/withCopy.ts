import { AppInputs, projectObject } from '../../common';
import { planRepair } from '../plan/planRepair';
import { ephemeralClaims } from '../steps/objects/ephemeralClaims';

/** Adds the PVCs that Kubernetes creates for a copy of the set `first`. */
export function withCopy(inputs: AppInputs): AppInputs {
  const request = { repair: 'copy-snapshot', snapshot: 'first' } as const;
  const { action } = planRepair(inputs, request)!.steps[0];
  if (action?.type !== 'create-copy') throw new Error('No copy is planned.');
  const { name } = action.manifest.metadata;
  inputs.snapshots!.copyClaims = ephemeralClaims(action.manifest).map(claim =>
    projectObject('persistentvolumeclaims', {
      ...claim,
      metadata: {
        ...claim.metadata,
        uid: claim.metadata.name,
        creationTimestamp: inputs.now,
        ownerReferences: [{ kind: 'Pod', name, uid: name, controller: true }],
      },
    })!,
  );
  return inputs;
}
