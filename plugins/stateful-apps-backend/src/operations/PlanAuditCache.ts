import {
  AppRef,
  RepairPlanView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { CallOptions, principalKey } from '../lib/http';

/** A reader who is evicted from the cache has the next plan audited as new. */
const MAX_KEPT = 1_000;

/**
 * Remembers the last plan that each reader saw, because the dialog polls its
 * plan every ten seconds.
 */
export class PlanAuditCache {
  readonly #last = new Map<string, string>();

  /** Whether the plan, or the precheck that blocks it, has changed for this caller and request. */
  isNews(
    { id, refusedBy }: RepairPlanView,
    { ref, request }: { ref: AppRef; request: RepairRequest },
    { credentials }: CallOptions,
  ): boolean {
    const asked = { ...request, settings: undefined };
    const reader = JSON.stringify([principalKey(credentials), ref, asked]);
    // While clients write, the ID of a blocked plan changes on every read.
    const fingerprint = refusedBy ?? id;
    const isNews = this.#last.get(reader) !== fingerprint;
    this.#last.delete(reader);
    this.#last.set(reader, fingerprint);
    const [oldest] = this.#last.keys();
    if (this.#last.size > MAX_KEPT) this.#last.delete(oldest);
    return isNews;
  }
}
