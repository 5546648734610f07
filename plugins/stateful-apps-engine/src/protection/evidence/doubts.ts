import {
  ANNOTATION_DATA_VOLUMES,
  ANNOTATION_TOLERATES_FILE_COPY,
} from '../../common';
import { AssessContext } from '../../status/context';
import { dataVolumes } from '../../status/losses/copies';
import { assessMembers } from '../../status/members/assessMembers';
import { dataWithFewCopies, nameData } from '../../status/members/memberData';
import {
  identityVolumes,
  isWithin,
  locateData,
} from '../../status/volumes/dataLocation';
import { appData } from './appData';
import { Copy } from './Source';

const STATE_VOLUMES = `name the volumes with data in the annotation ${ANNOTATION_DATA_VOLUMES}.`;

/** Why no snapshot can have all of the data, with the fix. */
export function whyNotOnClaims(context: AssessContext): string | undefined {
  const { claims, offClaims, isInMemory } = appData(context);
  const unlessCache = `If the app has no data to keep, set the annotation ${ANNOTATION_DATA_VOLUMES}=none.`;
  if (isInMemory)
    return `${context.set.workload?.image?.name} saves nothing to disk, so no snapshot has its data. Enable its persistence. ${unlessCache}`;
  const volume =
    claims.length > 0 ? offClaims.find(it => it.holdsData) : offClaims[0];
  return (
    volume &&
    `"${volume.name}" is not on a PVC, so no snapshot can save it. Move the data to a PVC. ${unlessCache}`
  );
}

/** Why the app's data may be elsewhere than on its PVCs, unless the annotation names them. */
export function whyMaybeNotOnClaims(
  context: AssessContext,
): string | undefined {
  const { image, dataVolumes: stated } = context.set.workload ?? {};
  const [slot] = context.slots;
  if (stated || !slot) return undefined;
  if (image?.maySaveNothing)
    return `A config file decides whether ${image.name} saves to its PVC. If it does, ${STATE_VOLUMES}`;
  const inMemory = dataWithFewCopies(assessMembers(context)).filter(
    it => it.inMemory,
  );
  if (inMemory.length > 0)
    return `The data of ${nameData(inMemory)} is only in memory, so no snapshot has it. If you can afford to lose it, ${STATE_VOLUMES}`;
  if (!image || locateData(context, slot).isCertain) return undefined;
  const names = dataVolumes(context, slot).map(it => it.name);
  const mounts = identityVolumes(context, slot).mounts.filter(
    it => it.container === image.container && names.includes(it.volume),
  );
  const [directory] = image.dataDirectories ?? [];
  const isMounted = mounts.some(
    ({ mountPath }) =>
      !directory ||
      isWithin(directory, mountPath) ||
      isWithin(mountPath, directory),
  );
  return isMounted
    ? undefined
    : `No PVC is mounted ${directory ? `at ${directory} ` : ''}in the container ${image.container}, so the snapshots may lack the data of ${image.name}. If it is on a PVC, ${STATE_VOLUMES}`;
}

/** Why files that were copied one after another may not fit together, with the fix. */
export function doubtAboutFiles(
  { set }: AssessContext,
  copier = 'The storage driver',
): string | undefined {
  const stated = set.annotations[ANNOTATION_TOLERATES_FILE_COPY] ?? '';
  const { name: database } = set.workload?.image ?? {};
  const isWebServer = set.app.kind === 'web' && !database;
  if (isWebServer || /^(true|yes)$/i.test(stated.trim())) return undefined;
  const app = database ?? 'the app';
  return `${copier} copies ${app}'s files while it runs, so they may not restore. Use a dump, or storage with atomic snapshots. If the app tolerates such a copy, set the annotation ${ANNOTATION_TOLERATES_FILE_COPY}=true.`;
}

/** Why one source's copies of all PVCs may still not bring the data back. */
export function doubtAbout(
  context: AssessContext,
  copies: readonly Copy[],
): string | undefined {
  const { isSplit, offClaims } = appData(context);
  const live = copies.filter(it => !it.snapshot?.isOfStoppedApp);
  const ofFiles = live.some(it => it.isNotAtomic) && doubtAboutFiles(context);
  if (ofFiles) return ofFiles;
  if (isSplit && live.length > 0)
    return `A replica's data is on several PVCs, which were saved at different moments. Use the app's own backup tool. If only one PVC has data, ${STATE_VOLUMES}`;
  return offClaims.length > 0
    ? `The PVCs have ${copies[0].snapshot ? 'snapshots' : 'backups'}, but "${offClaims[0].name}" may hold data too, and is not on a PVC. If it holds none, ${STATE_VOLUMES}`
    : whyMaybeNotOnClaims(context);
}
