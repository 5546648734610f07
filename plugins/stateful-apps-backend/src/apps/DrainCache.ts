import {
  DrainStep,
  ForecastImpact,
  ForecastOutcome,
} from '@stateful-apps/backstage-plugin-common';
import {
  impactOf,
  memoizeFrozen,
  NodeFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { drainOrder } from '@stateful-apps/engine/forecast';
import { isDeepStrictEqual } from 'node:util';
import { AppLookup } from '../status/AppLookup';
import { AppRecord } from '../status/AppStore';
import { ClusterWatcher } from '../watch/types';

type Drain = Pick<DrainStep, 'node' | 'identities'> & {
  outcome: ForecastOutcome;
  impact: ForecastImpact;
};

/** Any node can take an evicted pod, so a change of one affects all apps. A heartbeat does not. */
const describeNodes = memoizeFrozen((nodes: readonly NodeFacts[]) =>
  nodes.map(it => JSON.stringify({ ...it, resourceVersion: undefined })).join(),
);

interface Entry {
  /** While these stay the same, so do the inputs. */
  stamps: unknown[];
  inputs: object;
  drains: Drain[];
}

/**
 * Reuses an app's drain outcomes, for all viewers, while its inputs stay the
 * same. For display only: gates and prechecks must not use it.
 */
export class DrainCache {
  /** Each assessment makes a new record, so a changed or deleted app loses its entry. */
  readonly #entries = new WeakMap<AppRecord, Entry>();

  constructor(private readonly apps: AppLookup) {}

  drainsOf(app: AppRecord, watcher: ClusterWatcher): Drain[] {
    const { ref, verdict } = app.assessed;
    // Time alone changes a healthy app only when a probe expires, which causes an assessment.
    const entry = verdict.state === 'healthy' && this.#entries.get(app);
    const nodes = describeNodes(watcher.store.nodes());
    const stamps = [
      nodes,
      ...watcher.freshness(),
      watcher.store.stampOf(ref.namespace),
      watcher.store.stampOf(undefined),
    ];
    // Gathering and comparing the inputs is costly too.
    if (entry && stamps.every((it, at) => it === entry.stamps[at]))
      return entry.drains;

    const current = this.apps.findInputs(ref);
    // An app that is reloading must not make its nodes look safe.
    if (!current)
      return app.view.identities.flatMap(({ name, place }) =>
        place?.node
          ? {
              node: place.node,
              identities: [name],
              outcome: 'unknown',
              impact: impactOf('unknown'),
            }
          : [],
      );
    const inputs = { ...current, nodes, now: undefined };
    const drains =
      entry && isDeepStrictEqual(entry.inputs, inputs)
        ? entry.drains
        : drainOrder(current).nodes.map(({ node, identities, forecast }) => ({
            node,
            identities,
            outcome: forecast.outcome,
            impact: forecast.impact,
          }));
    this.#entries.set(app, { stamps, inputs, drains });
    return drains;
  }
}
