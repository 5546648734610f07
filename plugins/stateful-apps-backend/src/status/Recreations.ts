import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  appUidOf,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Knex } from 'knex';
import { randomUUID } from 'node:crypto';
import { appColumns } from '../lib/database/queries';

const TABLE = 'recreations';

/** An app as it was before its StatefulSet was deleted. It is enough to determine the owners. */
export interface FormerApp {
  view: { ref: AppRef; entityRefs: string[] };
  statefulSet: StatefulSetFacts;
}

/** What a recreated StatefulSet takes over from the first one. */
export type Origin = Pick<StatefulSetFacts, 'firstUid' | 'creationTimestamp'>;

/**
 * Records which StatefulSet continues which app. Anyone can copy an annotation,
 * so each ID is random and counts only for the first StatefulSet seen with it.
 */
export class Recreations {
  constructor(private readonly knex: Knex) {}

  /** Returns the ID to annotate the new StatefulSet with. A repair always gets the same ID. */
  async announce(
    repairId: string,
    { ref, entityRefs, statefulSet }: AppInputs,
  ): Promise<string> {
    const app: FormerApp = { view: { ref, entityRefs }, statefulSet };
    await this.knex(TABLE)
      .insert({
        repair_id: repairId,
        id: randomUUID(),
        ...appColumns(ref),
        app: JSON.stringify(app),
      })
      .onConflict('repair_id')
      .ignore();
    return (await this.knex(TABLE).where({ repair_id: repairId }).first()).id;
  }

  /** @returns `undefined` if the ID is unknown, or belongs to another StatefulSet. */
  async claim(
    ref: AppRef,
    id: string,
    setUid: string,
  ): Promise<Origin | undefined> {
    const key = { ...appColumns(ref), id };
    await this.knex(TABLE)
      .where(key)
      .whereNull('set_uid')
      .update({ set_uid: setUid });
    // The UID proves an earlier claim, also after the cluster was renamed.
    const row = await this.knex(TABLE)
      .where({ namespace: ref.namespace, name: ref.name, id, set_uid: setUid })
      .first();
    if (!row) return undefined;
    const { statefulSet }: FormerApp = JSON.parse(row.app);
    const { creationTimestamp } = statefulSet;
    return { firstUid: appUidOf(statefulSet), creationTimestamp };
  }

  /** The app, if an operation is recreating its StatefulSet or left that to an operator. */
  async absentApp(ref: AppRef): Promise<FormerApp | undefined> {
    const row = await this.knex(TABLE)
      .join('repairs', 'repairs.id', `${TABLE}.repair_id`)
      .where({
        [`${TABLE}.cluster`]: ref.cluster,
        [`${TABLE}.namespace`]: ref.namespace,
        [`${TABLE}.name`]: ref.name,
      })
      .where(open =>
        open.where('repairs.state', 'running').orWhere({
          'repairs.state': 'needs-person',
          [`${TABLE}.set_uid`]: null,
        }),
      )
      .orderBy('repairs.approved_at', 'desc')
      .first(`${TABLE}.app`);
    return row && JSON.parse(row.app);
  }
}
