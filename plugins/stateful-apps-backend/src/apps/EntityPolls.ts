import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { AppListView } from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../lib/clock';
import { principalKey } from '../lib/http';

/** Covers two of three polls, and is below the minute in which a stream loses access. */
const MAX_AGE_MS = 45_000;

/**
 * Keeps an input of `GET /apps?entityRef=` between one user's polls, because
 * the requests to the policy and the catalog cost more than the list itself.
 * The apps are never cached.
 */
export class EntityPolls<Input> {
  readonly #kept = new Map<string, { since: number; input: Input }>();

  constructor(private readonly clock: Clock) {}

  /** The input is kept only while its list has apps and no problem, so a fix shows at once. */
  async serve(
    entityRef: string,
    credentials: BackstageCredentials,
    load: () => Promise<Input>,
    list: (input: Input) => Promise<AppListView>,
  ): Promise<AppListView> {
    // A script that changes an entity expects to read that change.
    if ((credentials.principal as { type: string }).type !== 'user')
      return list(await load());
    const now = this.clock.elapsed();
    for (const [key, { since }] of this.#kept) {
      if (since + MAX_AGE_MS <= now) this.#kept.delete(key);
    }
    // A new token of the same user can have other groups.
    const key = JSON.stringify([
      principalKey(credentials),
      credentials.expiresAt,
      entityRef,
    ]);
    const entry = this.#kept.get(key) ?? { since: now, input: await load() };
    const view = await list(entry.input);
    if (view.items.length > 0 && !view.problems) this.#kept.set(key, entry);
    else this.#kept.delete(key);
    return view;
  }
}
