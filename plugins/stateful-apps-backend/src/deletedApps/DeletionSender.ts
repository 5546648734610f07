import { NotificationService } from '@backstage/plugin-notifications-node';
import { AppRef, DeletedAppView } from '@stateful-apps/backstage-plugin-common';
import { groupBy } from '@stateful-apps/backstage-plugin-common/internal';
import {
  deletionNotice,
  endedByDeletion,
  returnNotice,
} from '@stateful-apps/engine/deletedApps';
import { createHash } from 'node:crypto';
import { AppOwners } from '../auth/owners';
import { Clock, isoTime } from '../lib/clock';
import { IncidentRecipients } from '../notifications/IncidentRecipients';
import { NoticeStore } from '../notifications/NoticeStore';
import { Announcement, toPayload } from '../notifications/notifyOwners';
import { DeletedApps } from './DeletedApps';
import { KnownApp } from './KnownApps';
import { Telling, ToldDeletions } from './ToldDeletions';

type Payload = ReturnType<typeof toPayload>;

/** The link goes to the app's page, because its entity can go with it. */
function payloadOf(ref: AppRef, what: Omit<Announcement, 'swap'>): Payload {
  return toPayload({ ref, entityRefs: [] }, what);
}

/** Sends the notifications about deleted apps, each from one backend replica. */
export class DeletionSender {
  constructor(
    private readonly options: {
      told: ToldDeletions;
      deleted: Pick<DeletedApps, 'describe'>;
      owners: Pick<AppOwners, 'recipientsFor'>;
      notices: NoticeStore;
      incidents: Pick<IncidentRecipients, 'of'>;
      notifications: NotificationService;
      clock: Clock;
    },
  ) {}

  /** Each owner hears only of its own apps. Owners of the same apps share a notification. */
  async tell(all: Telling[], isDigest: boolean): Promise<void> {
    const { told } = this.options;
    if (all.length === 0) return;
    const claimed = await told.claim(all, isDigest);
    const audiences = groupBy(
      groupBy(claimed, it => it.recipient),
      own => String(own.map(it => it.app.uid)),
    );
    try {
      for (const audience of audiences) {
        const payload = await this.#describe(audience[0].map(it => it.app));
        await this.#send(
          audience.map(([it]) => it.recipient),
          payload,
        );
        await told.finish(audience.flat(), payload.scope);
      }
    } catch (error) {
      await told.finish(claimed);
      throw error;
    }
  }

  /** Replaces each notification of which all apps exist again. */
  async tellReturns(): Promise<void> {
    const { told } = this.options;
    for (const { scope, refs, recipients } of await told.outdated()) {
      if (!(await told.setReturned(scope, true))) continue;
      const notice = returnNotice(refs);
      const payload = payloadOf(refs[0], { notice, topic: 'deletion' });
      await this.#send(recipients, { ...payload, scope }).catch(async error => {
        await told.setReturned(scope, false);
        throw error;
      });
    }
  }

  /** Replaces the app's open alert, for which no recovery can come any more. */
  async endAlert(app: KnownApp): Promise<void> {
    const { notices, incidents, notifications, clock } = this.options;
    const from = await notices.find(app);
    if (from === undefined) return;
    const incident = await notices.incidentOf(app);
    const at = isoTime(clock);
    const payload = payloadOf(app.ref, {
      notice: endedByDeletion(app.ref),
      topic: 'verdict',
      incident,
    });
    const entityRef = await incidents.of(payload.scope);
    if (!(await notices.change(app, { from, to: undefined, at }))) return;
    if (entityRef.length === 0) return;
    await notifications
      .send({ recipients: { type: 'entity', entityRef }, payload })
      .catch(async error => {
        await notices.change(app, { from: undefined, to: from, at, incident });
        throw error;
      });
  }

  /** The same apps give the same scope, so a repeated notification replaces the first. */
  async #describe(apps: KnownApp[]): Promise<Payload> {
    const views: DeletedAppView[] = [];
    for (const app of apps)
      views.push(await this.options.deleted.describe(app));
    const { first, ...notice } = deletionNotice(views);
    const incident = createHash('sha256')
      .update(String(apps.map(it => [it.uid, it.deletedAt])))
      .digest('hex')
      .slice(0, 16);
    return payloadOf(first, { notice, topic: 'deletion', incident });
  }

  async #send(recipients: string[], payload: Payload): Promise<void> {
    const { owners, notifications } = this.options;
    const { entityRefs } = await owners.recipientsFor(recipients);
    await notifications.send({
      recipients: { type: 'entity', entityRef: entityRefs },
      payload,
    });
  }
}
