import { isClearedWithPod, VolumeView } from '../../common';
import { ForecastCase } from '../../forecast/ForecastCase';
import { AssessContext, IdentitySlot } from '../../status/context';
import { replicationEvidence } from '../../status/replication/description';
import { updatesAtOnce } from '../../status/rollout/rollout';
import { isDataInferred } from '../../status/volumes/volumeViews';
import { apparentReplication } from '../../status/workload';
import { Round } from './Round';

/** The volumes whose files are deleted with these replicas' pods. Consul resyncs its data, so it has none. */
export function volumesClearedWith(
  { identities, view }: ForecastCase,
  slots: readonly IdentitySlot[],
): VolumeView[] {
  if (view.kind === 'consul') return [];
  return slots
    .flatMap(
      ({ pod, ordinal }) => (pod && identities.get(ordinal)?.volumes) || [],
    )
    .filter(isClearedWithPod);
}

/**
 * Whether clearing a volume is a risk that the approver can accept. It is not,
 * and refuses the plan, if the volume is known to have the only copy of the data.
 */
export function isDoubtfulLoss(
  context: AssessContext,
  volume: VolumeView,
): boolean {
  const { set } = context;
  const { holdsData, content, source, isGuess } = volume;
  if (!isDataInferred(set) || !isClearedWithPod(volume)) return false;
  // A provider has named this directory, and an empty member may not rejoin.
  if (holdsData && !isGuess && set.app.provider && set.app.data) return false;
  // Any crash loses a container's files, so few apps keep their data there.
  if (source === 'container') return holdsData === true;
  if (!holdsData) return content === 'maybe-data';
  // Members that report their replication show that the guess is right.
  if (isGuess && replicationEvidence(context).observed.data?.value !== 'all')
    return true;
  const { dataVolumes } = set.workload ?? {};
  const { primary, votes } = apparentReplication(set);
  const mayHaveCopy =
    primary === 'outside' ||
    (set.replicas > 1 &&
      (primary === 'inside' ||
        votes?.value === true ||
        Boolean(set.workload?.peers)));
  return mayHaveCopy && !dataVolumes;
}

/** The app for a forecast that reports only the losses that refuse a plan. */
export function withoutDoubtfulLosses(
  subject: ForecastCase,
  { replicas, stopped, isRolling }: Round,
): ForecastCase {
  const { context } = subject;
  const { set } = context;
  // If all replicas stop together, none is left that could have a copy.
  const atOnce = isRolling ? updatesAtOnce(set) : stopped.length;
  const stopsAll =
    replicas === 0 || (set.replicas > 1 && atOnce >= set.replicas);
  const demote = (volume: VolumeView): VolumeView =>
    isDoubtfulLoss(context, volume) && (!stopsAll || volume.isGuess)
      ? { ...volume, holdsData: false, content: 'maybe-data' }
      : volume;
  const identities = new Map(
    [...subject.identities].map(([ordinal, view]) => [
      ordinal,
      { ...view, volumes: view.volumes.map(demote) },
    ]),
  );
  return { ...subject, identities };
}
