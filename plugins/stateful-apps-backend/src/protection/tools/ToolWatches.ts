import { Config } from '@backstage/config';
import { ANNOTATION_BACKUP_CRONJOB } from '@stateful-apps/backstage-plugin-common';
import {
  CronJobInputs,
  namedClaims,
  namespaceEntryType,
  parseNamespaceList,
  StatefulSetFacts,
  ToolInputs,
  VeleroInputs,
} from '@stateful-apps/backstage-plugin-common/internal';
import { toolCopiesOf } from '@stateful-apps/engine/protection';
import { OptionalWatches, ToolWatchOptions } from '../../watch/OptionalWatches';
import { ToolLookup } from '../../watch/types';
import { dueAfter } from './dueAfter';
import { VeleroWatches } from './VeleroWatches';
import { whyUnreadable } from './whyUnreadable';

/** Reads `statefulApps.velero.namespaces`. Drops patterns, which could include a tenant's namespace. */
export function readVeleroNamespaces(config: Config): string[] {
  return parseNamespaceList(
    [config.getOptional('statefulApps.velero.namespaces') ?? 'velero'].flat(),
  ).filter(it => namespaceEntryType(it) === 'name');
}

/** The watches on other backup tools. The first app that can use one starts it. */
export class ToolWatches implements ToolLookup {
  readonly #veleros: VeleroWatches[];
  readonly #cronJobs: OptionalWatches;

  constructor(
    private readonly options: ToolWatchOptions,
    veleroNamespaces: readonly string[],
  ) {
    this.#veleros = [...new Set(veleroNamespaces)].map(
      it => new VeleroWatches(it, options),
    );
    this.#cronJobs = new OptionalWatches({
      ...options,
      onStates: () =>
        options.touch(
          [...options.store.all('statefulsets')]
            .filter(it => it.annotations[ANNOTATION_BACKUP_CRONJOB])
            .map(it => it.uid),
        ),
    });
  }

  of(set: StatefulSetFacts): ToolInputs {
    const named = namedClaims(set);
    const velero =
      set.claimTemplates.length + named.length > 0 &&
      this.#veleros.some(it => it.access()) &&
      this.#veleroOf(set.namespace ?? '', [
        ...new Set([
          ...this.options.store.claimsNamedAfter(set).map(it => it.name),
          ...named,
        ]),
      ]);
    const cronJob = this.#cronJobOf(set);
    const inputs = { ...(velero && { velero }), ...(cronJob && { cronJob }) };
    const toolCopies = toolCopiesOf(inputs);
    return toolCopies.length > 0 ? { ...inputs, toolCopies } : inputs;
  }

  copiesOf(namespace: string, claims: readonly string[]) {
    const velero = this.#veleroOf(namespace, claims);
    const isUnknown = Boolean(velero?.unreadable);
    return { copies: toolCopiesOf({ velero }), isUnknown };
  }

  /** What Velero has of these PVCs, and of earlier ones with their names. */
  #veleroOf(
    namespace: string,
    claims: readonly string[],
  ): VeleroInputs | undefined {
    const all = this.#veleros.flatMap(it => it.of(namespace, claims) ?? []);
    if (all.length <= 1) return all[0];
    return {
      runs: all.flatMap(it => it.runs),
      records: all.flatMap(it => it.records),
      unreadable: all.find(it => it.mayApply)?.unreadable,
      mayApply: all.some(it => it.mayApply),
    };
  }

  ended(): Promise<unknown> {
    return Promise.all(
      [this.#cronJobs, ...this.#veleros].map(it => it.ended()),
    );
  }

  #cronJobOf(set: StatefulSetFacts): CronJobInputs | undefined {
    const name = set.annotations[ANNOTATION_BACKUP_CRONJOB]?.slice(0, 63);
    if (!name) return undefined;
    const { cluster, store } = this.options;
    const { namespace } = set;
    const unreadable = whyUnreadable(
      'cronjobs',
      this.#cronJobs.stateOf('cronjobs', namespace),
      { cluster, namespace },
    );
    if (unreadable) return { name, unreadable };
    const job = store.find('cronjobs', name, namespace);
    if (!job) return { name };
    const after = job.succeededAt ?? job.creationTimestamp;
    return { name, job, dueAt: dueAfter(job.cron, after, job.timeZone) };
  }
}
