import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  LABEL_RESCUE,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Activity, blockedServices } from '@stateful-apps/engine/operations';
import { Clock, sleep } from '../lib/clock';
import { temporaryPodNames } from '../watch/store/temporaryPodNames';
import { ClusterWatcher } from '../watch/types';

const POLL_MS = 15_000;

interface Search {
  names: string[];
  stop: AbortController;
}

/**
 * Finds the temporary pods that an operation has left. The watch on pods omits
 * them, so they are read by name, and only after a sign of an unfinished operation.
 */
export class RescuePodSearch {
  /** By StatefulSet UID. */
  readonly #searches = new Map<string, Search>();

  constructor(
    private readonly options: {
      watcher: Pick<ClusterWatcher, 'findPod'>;
      clock: Clock;
      requeue(ref: AppRef): void;
    },
  ) {}

  of(uid: string): string[] {
    return this.#searches.get(uid)?.names ?? [];
  }

  observe(inputs: AppInputs, { latest, stopped }: Activity): void {
    const { uid } = inputs.statefulSet;
    const hasSign = stopped?.length || blockedServices(inputs).length > 0;
    // A running operation deletes its own pods.
    if (latest?.state === 'running' || !(hasSign || this.of(uid).length > 0))
      this.forget(uid);
    else if (!this.#searches.has(uid)) void this.#search(inputs);
  }

  forget(uid: string): void {
    this.#searches.get(uid)?.stop.abort();
    this.#searches.delete(uid);
  }

  stop(): void {
    for (const uid of this.#searches.keys()) this.forget(uid);
  }

  /** Reads the pods until none is left. */
  async #search({ ref, statefulSet }: AppInputs): Promise<void> {
    const { watcher, clock, requeue } = this.options;
    const search: Search = { names: [], stop: new AbortController() };
    this.#searches.set(statefulSet.uid, search);
    const { signal } = search.stop;
    while (!signal.aborted) {
      const pods = await Promise.all(
        temporaryPodNames(statefulSet).map(name =>
          watcher.findPod(ref.namespace, name),
        ),
      ).catch(() => undefined);
      // After a failed request, the last result stays.
      const names = pods?.flatMap(pod =>
        pod?.labels[LABEL_RESCUE] && !pod.deletionTimestamp ? pod.name : [],
      );
      if (names && names.join() !== search.names.join()) {
        search.names = names;
        if (!signal.aborted) requeue(ref);
      }
      if (names?.length === 0) return;
      await sleep(clock, POLL_MS, signal);
    }
  }
}
