import { isDeepStrictEqual } from 'node:util';
import {
  DrainStep,
  ForecastOutcome,
} from '@stateful-apps/backstage-plugin-common';
import {
  drainOrder,
  memoizeFrozen,
  NodeFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { AppLookup } from '../state/AppLookup';
import { AppRecord } from '../state/AppStore';

type Drain = Pick<DrainStep, 'node' | 'identities'> & {
  outcome: ForecastOutcome;
};

/** Any node can take an evicted pod, so a change of one affects all apps. A heartbeat does not. */
const describeNodes = memoizeFrozen((nodes: readonly NodeFacts[]) =>
  nodes.map(it => JSON.stringify({ ...it, resourceVersion: undefined })).join(),
);

/**
 * Reuses an app's drain outcomes, for all viewers, while its inputs stay the
 * same. For display only: gates and prechecks must not use it.
 */
export class DrainCache {
  /** Each assessment makes a new record, so a changed or deleted app loses its entry. */
  readonly #entries = new WeakMap<
    AppRecord,
    { key: object; drains: Drain[] }
  >();

  constructor(private readonly apps: AppLookup) {}

  drainsOf(app: AppRecord): Drain[] {
    const inputs = this.apps.findInputs(app.view.ref);
    if (!inputs) return [];
    const key = {
      ...inputs,
      nodes: describeNodes(inputs.nodes),
      // Time alone changes a healthy app only when a probe expires, which causes an assessment.
      now: app.assessed.verdict.state === 'healthy' || inputs.now,
    };
    const entry = this.#entries.get(app);
    if (entry && isDeepStrictEqual(entry.key, key)) return entry.drains;
    const drains = drainOrder(inputs).nodes.map(
      ({ node, identities, forecast: { outcome } }) => ({
        node,
        identities,
        outcome,
      }),
    );
    this.#entries.set(app, { key, drains });
    return drains;
  }
}
