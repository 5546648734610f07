import { AppOptions, AppRef } from '@stateful-apps/backstage-plugin-common';
import { Knex } from 'knex';
import { KnownApps } from '../deletedApps/KnownApps';
import { appColumns } from '../lib/database/queries';

const TABLE = 'last_settings';

interface Deletion {
  setUid: string;
  claimUids: string[];
  options: AppOptions;
}

/**
 * Remembers the settings that an app had when it was deleted without its PVCs.
 * The PVCs cannot hold them, because the create credential may not patch a PVC.
 */
export class LastSettings {
  constructor(
    private readonly knex: Knex,
    private readonly known: Pick<KnownApps, 'lastSeen'>,
  ) {}

  async save(ref: AppRef, deletion: Deletion): Promise<void> {
    await this.knex(TABLE)
      .insert({ ...appColumns(ref), record: JSON.stringify(deletion) })
      .onConflict(['cluster', 'namespace', 'name'])
      .merge(['record']);
  }

  async forget(ref: AppRef): Promise<void> {
    await this.knex(TABLE).where(appColumns(ref)).delete();
  }

  /** @returns `undefined` if these are other PVCs, or a later StatefulSet has used them. */
  async find(
    ref: AppRef,
    claimUids: string[],
  ): Promise<AppOptions | undefined> {
    const row = await this.knex(TABLE).where(appColumns(ref)).first();
    if (!row) return undefined;
    const deletion: Deletion = JSON.parse(row.record);
    const seen = this.known.lastSeen(ref);
    const isLast = !seen || (seen.last.setUid ?? seen.uid) === deletion.setUid;
    return isLast && claimUids.some(it => deletion.claimUids.includes(it))
      ? deletion.options
      : undefined;
  }
}
