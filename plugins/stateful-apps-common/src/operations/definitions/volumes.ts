import { AppView, VolumeView } from '../../model';
import { sizeText } from '../../views/volumeText';
import { Definitions } from './OperationDefinition';

const FIRST_SIZE = '1Gi';

/** Twice the size of a volume that fills up. Otherwise the size that makes all equal, or else twice the size. */
function suggestedBytes(volumes: VolumeView[]): number {
  const sizes = volumes.map(({ claim }) => claim?.actualBytes ?? 0);
  const wanted = Math.max(
    ...volumes.map(({ claim, fill }, index) =>
      Math.max(sizes[index] * (fill ? 2 : 1), claim?.templateBytes ?? 0),
    ),
  );
  return wanted > Math.min(...sizes) ? wanted : 2 * wanted;
}

/** One offer per PVC template. */
function expansions({ identities }: AppView) {
  const bound = identities
    .flatMap(({ volumes }) => volumes)
    .filter(
      it => it.source === 'persistentVolumeClaim' && it.claim?.actualBytes,
    );
  const templates = [...new Set(bound.map(({ name }) => name))];
  return templates.map(template => ({
    size: sizeText(suggestedBytes(bound.filter(it => it.name === template))),
    ...(templates.length > 1 && { template }),
  }));
}

function volumesInUse({ identities }: AppView): VolumeView[] {
  return identities.flatMap(it =>
    it.role === 'replica' && it.pod ? it.volumes : [],
  );
}

/** The operations on PVCs. The sizes of their offers are suggestions. */
export const VOLUME_OPERATIONS = {
  'rescue-claim': {
    description: 'Keeps the data of a PVC that was deleted under its pod.',
    phrase: 'rescue the data of PVC {claim}',
    parameters: { claim: 'required' },
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: view => {
      const terminating = volumesInUse(view).flatMap(({ claim }) =>
        claim?.deletionAt ? claim.name : [],
      );
      return [...new Set(terminating)].map(claim => ({ claim }));
    },
    needsNewerRole: true,
  },
  'expand-volumes': {
    description:
      'Grows the PVCs of all replicas. `template` names the PVC template if there are several. It requires no leader.',
    phrase: 'expand volumes {template} to {size}',
    parameters: { size: 'required', template: 'optional' },
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: expansions,
    remedies: ['VolumeFull', 'VolumeFilling', 'VolumeResizeFailed'],
    needsNewerRole: true,
  },
  'add-storage': {
    description: 'Moves a running Consul onto PVCs.',
    phrase: 'move Consul onto PVCs of {size}',
    parameters: { size: 'required', storageClass: 'optional' },
    permissions: [],
    consent: 'by-notes',
    data: 'kept',
    transitions: 'replan',
    offers: view =>
      view.quorum?.leader &&
      view.set.source?.tool !== 'Operator' &&
      volumesInUse(view).some(
        it => it.holdsData && it.source !== 'persistentVolumeClaim',
      )
        ? [{ size: FIRST_SIZE }]
        : [],
    remedies: ['NoPersistence'],
    isConsulOnly: true,
    needsNewerRole: true,
    isRepeatable: true,
    resumesRollout: true,
    addsClaimTemplate: true,
  },
  'delete-claim': {
    description: 'Deletes a leftover PVC.',
    phrase: 'delete PVC {claim} and its data',
    parameters: { claim: 'required' },
    permissions: [],
    consent: 'by-notes',
    data: 'discarded',
    transitions: 'replan',
    offers: ({ leftoverClaims }) =>
      leftoverClaims.flatMap(it => (it.deletionAt ? [] : { claim: it.name })),
    isOnVolumesTab: true,
  },
} satisfies Definitions;
