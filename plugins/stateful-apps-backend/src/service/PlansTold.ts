import { RepairPlanView } from '@stateful-apps/backstage-plugin-common';

/** Who has not asked for longer than so many others is told everything as news. */
const MAX_KEPT = 1_000;

/** Knows what each reader was told last: a dialog reads its plan again every ten seconds. */
export class PlanAuditCache {
  readonly #last = new Map<string, string>();

  /**
   * @param reader - who asks, and for what.
   * @returns whether it is another plan than the last time, or refused by another guard.
   */
  isNews(
    reader: string,
    { id, refusedBy }: Pick<RepairPlanView, 'id' | 'refusedBy'>,
  ): boolean {
    // Who is refused while clients write is refused another plan each time.
    const told = refusedBy ?? id;
    const isNews = this.#last.get(reader) !== told;
    this.#last.delete(reader);
    this.#last.set(reader, told);
    const [oldest] = this.#last.keys();
    if (this.#last.size > MAX_KEPT) this.#last.delete(oldest);
    return isNews;
  }
}
