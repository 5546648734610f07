import {
  AppRef,
  AppSummary,
  parseAppId,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { Clock } from '../../live/browser';

/** For so long another replica of the backend may not have noticed what one has told. */
const BEHIND_MS = 2 * 60_000;

/** So many apps are remembered; the oldest are forgotten first. */
const MOST = 1_000;

/** What was told of one app; it is gone where there is no row. */
interface StreamedRow {
  row?: AppSummary;
  until: number;
}

/** The rows that a stream has told lately, and the apps that are gone. */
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

  /** These apps are gone. */
  remove(apps: readonly AppRef[]): void {
    for (const app of apps) this.#remember(stringifyAppRef(app));
  }

  /** What was told of these apps. */
  of(rows: readonly AppSummary[]): {
    changed: AppSummary[];
    removed: AppRef[];
  } {
    const changed: AppSummary[] = [];
    const removed: AppRef[] = [];
    for (const { id } of rows) {
      const told = this.#recent(id);
      if (told?.row) changed.push(told.row);
      else if (told) removed.push(parseAppId(id));
    }
    return { changed, removed };
  }

  /** The rows that were told of all other apps. */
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
    this.#streamed.set(id, { row, until: this.#clock.now() + BEHIND_MS });
    const [oldest] = this.#streamed.keys();
    if (this.#streamed.size > MOST) this.#streamed.delete(oldest);
  }

  #recent(id: string): StreamedRow | undefined {
    const told = this.#streamed.get(id);
    return told && this.#clock.now() < told.until ? told : undefined;
  }
}
