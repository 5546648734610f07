import { Config } from '@backstage/config';
import {
  CronJobInputs,
  namedClaims,
  namespaceEntryType,
  parseNamespaceList,
  resolveNodeAffinity,
  StatefulSetFacts,
  ToolInputs,
  VeleroInputs,
} from '@stateful-apps/backstage-plugin-common/internal';
import { toolCopiesOf } from '@stateful-apps/engine/protection';
import { OptionalWatches, ToolWatchOptions } from '../../watch/OptionalWatches';
import { backupCronJobOf } from '../../watch/store/affectedStatefulSets';
import { StoreEvent, ToolLookup } from '../../watch/types';
import { cronJobTiming } from './timing';
import { VeleroSnapshots } from './VeleroSnapshots';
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
    stored: Pick<VeleroSnapshots, 'save' | 'load'>,
  ) {
    this.#veleros = [...new Set(veleroNamespaces)].map(
      it => new VeleroWatches(it, options, stored),
    );
    this.#cronJobs = new OptionalWatches({
      ...options,
      onStates: () =>
        options.touch(
          [...options.store.all('statefulsets')]
            .filter(backupCronJobOf)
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

  observe(event: StoreEvent): void {
    if (event.type === 'upsert' && 'veleroBackup' in event.facts)
      for (const velero of this.#veleros) velero.observe(event.facts);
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
      counted: all.flatMap(it => it.counted),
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
    const name = backupCronJobOf(set);
    if (!name) return undefined;
    const { cluster, store } = this.options;
    const { namespace } = set;
    const unreadable = whyUnreadable(
      'read-cronjobs',
      'cronjobs',
      this.#cronJobs.stateOf('cronjobs', namespace),
      { cluster, namespace },
    );
    if (unreadable) return { name, unreadable };
    const job = store.find('cronjobs', name, namespace);
    if (!job) return { name };
    const claims = job.volumes
      .flatMap(
        ({ claimName = '' }) =>
          store.find('persistentvolumeclaims', claimName, namespace) ?? [],
      )
      .map(claim => {
        const volume = store.find('persistentvolumes', claim.volumeName ?? '');
        return {
          claim,
          volume: volume?.nodeSelectorTerms
            ? resolveNodeAffinity(volume, store.all('nodes'))
            : volume,
        };
      });
    return { name, job, claims, timing: cronJobTiming(job) };
  }
}
