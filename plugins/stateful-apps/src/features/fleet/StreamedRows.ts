import {
  AppRef,
  AppSummary,
  parseAppId,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../../live/browser';

/** How long one backend replica can lag behind another. */
const MAX_LAG_MS = 2 * 60_000;

/** Maximum number of remembered apps. The oldest are dropped first. */
const MAX_APPS = 1_000;

/** The last streamed change of one app. Without `row`, the app was deleted. */
interface StreamedRow {
  row?: AppSummary;
  until: number;
}

/** The rows and deletions that a stream has sent recently. */
export class StreamedRows {
  readonly #clock: Clock;
  /** The oldest first. */
  readonly #streamed = new Map<string, StreamedRow>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  add(rows: readonly AppSummary[]): void {
    for (const row of rows) this.#remember(row.id, row);
  }

  /** Records that these apps were deleted. */
  remove(apps: readonly AppRef[]): void {
    for (const app of apps) this.#remember(stringifyAppRef(app));
  }

  /** The recent changes to these apps. */
  of(rows: readonly AppSummary[]): {
    changed: AppSummary[];
    removed: AppRef[];
  } {
    const changed: AppSummary[] = [];
    const removed: AppRef[] = [];
    for (const { id } of rows) {
      const entry = this.#recent(id);
      if (entry?.row) changed.push(entry.row);
      else if (entry) removed.push(parseAppId(id));
    }
    return { changed, removed };
  }

  /** The recently streamed rows of all other apps. */
  beyond(rows: readonly AppSummary[]): AppSummary[] {
    const ids = new Set(rows.map(({ id }) => id));
    return [...this.#streamed.keys()]
      .filter(id => !ids.has(id))
      .flatMap(id => this.#recent(id)?.row ?? []);
  }

  clear(): void {
    this.#streamed.clear();
  }

  #remember(id: string, row?: AppSummary): void {
    this.#streamed.delete(id);
    this.#streamed.set(id, { row, until: this.#clock.now() + MAX_LAG_MS });
    const [oldest] = this.#streamed.keys();
    if (this.#streamed.size > MAX_APPS) this.#streamed.delete(oldest);
  }

  #recent(id: string): StreamedRow | undefined {
    const entry = this.#streamed.get(id);
    return entry && this.#clock.now() < entry.until ? entry : undefined;
  }
}
