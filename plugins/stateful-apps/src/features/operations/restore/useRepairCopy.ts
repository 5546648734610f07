import { useApi } from '@backstage/core-plugin-api';
import { AppView, BackupsView } from '@stateful-apps/backstage-plugin-common';
import {
  isQuorumRepair,
  stepOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { StatefulAppsApi, statefulAppsApiRef } from '../../../api';
import { useAppQuery } from '../../../hooks/useAppQuery';
import { useOpenRepair } from '../useOpenRepair';

/** The survivor's snapshot, if the last operation is a quorum repair that ended early, and the user may download it. */
async function findCopy(api: StatefulAppsApi, app: AppView['ref']) {
  const [run] = (await api.getRepairs(app)).repairs;
  if (!isQuorumRepair(run?.request)) return undefined;
  const savedAt = stepOf(run, 'save-data')?.startedAt;
  if (!savedAt || run.state === 'running' || run.state === 'done')
    return undefined;
  const file = `${run.plan.survivors[0]?.name}.snap`;
  const { backups, off } = await api.getRepairBackups(app, run.id);
  return off === undefined && backups.some(({ name }) => name === file)
    ? { runId: run.id, file, savedAt }
    : undefined;
}

const findNothing = async () => undefined;

/**
 * A repair's copy that is newer than the backup on offer. `restore` stores it as
 * an uploaded backup, and opens that backup's plan.
 */
export function useRepairCopy(
  { ref, timeline = 0 }: AppView,
  backups: BackupsView | undefined,
) {
  const api = useApi(statefulAppsApiRef);
  const { show } = useOpenRepair(ref);
  const canUpload = backups && !backups.disabled && !backups.denied.upload;
  const { value: copy } = useAppQuery(
    ref,
    timeline,
    canUpload ? findCopy : findNothing,
  );
  const [{ loading, error }, restore] = useAsyncFn(async () => {
    const snapshot = await api.readRepairBackup(ref, copy!.runId, copy!.file);
    const { id } = await api.backups!.upload(ref, snapshot);
    show({ request: { repair: 'restore', backup: id } });
  }, [api, ref, copy, show]);
  const offered = backups?.items.find(
    ({ id }) => id === backups.recovery?.backupId,
  );
  if (!copy || Date.parse(offered?.createdAt ?? '') >= Date.parse(copy.savedAt))
    return undefined;
  return { restore, isSending: loading, error };
}
