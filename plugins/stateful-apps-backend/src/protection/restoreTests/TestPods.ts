import { toError } from '@backstage/errors';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  asSentence,
  cleanText,
  isVolumeOfTest,
  StoredTest,
  TEST_KEYS,
  testPodName,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  Gateway,
  GatewayError,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import { TestOutcome } from '@stateful-apps/engine/protection';
import {
  gaveWay,
  judgeTestEnd,
  judgeTestStart,
  notTested,
  planTest,
  Pod,
} from '@stateful-apps/engine/restoreTests';
import { Clock } from '../../lib/clock';
import { ClusterStore, FleetWatcher } from '../../watch/types';
import { TestSettings } from './settings';
import { TestTable } from './TestTable';

const LOG_LINES = 200;
const LOG_LENGTH = 16_384;
const LOG_MS = 30_000;
const MESSAGE_LENGTH = 400;

/** The API server has answered, and would answer the same again. */
const isRefusal = (error: unknown) =>
  error instanceof GatewayError
    ? ['forbidden', 'invalid'].includes(error.reason)
    : toError(error).name === 'InputError';

const hasReason = (error: unknown, ...reasons: string[]) =>
  error instanceof GatewayError && reasons.includes(error.reason);

/** What has changed about a running test. */
export type Progress = Partial<StoredTest> & { log?: string };

/** Creates, reads and deletes the pods of tests. Every backend replica can repeat each call. */
export class TestPods {
  constructor(
    private readonly options: {
      testSettings: TestSettings;
      testTable: Pick<TestTable, 'claim'>;
      repairGateway: RepairGateway;
      gateway: Pick<Gateway, 'podLog'>;
      fleet: Pick<FleetWatcher, 'clusters'>;
      clock: Clock;
    },
  ) {}

  /** Moves a test one step on. `undefined` if there is no news. */
  async advance(
    inputs: AppInputs,
    test: StoredTest,
    signal: AbortSignal,
  ): Promise<Progress | undefined> {
    const name = testPodName(inputs.ref.name, test.id);
    const pod = await this.#read(inputs.ref, name, signal);
    if (!pod && !test.podUid) return this.#create(inputs, test, signal);
    const { reason, message = '', phase, conditions = [] } = pod?.status ?? {};
    const isEvicted = reason === 'Evicted';
    if (isEvicted || reason === 'DeadlineExceeded')
      return notTested(
        isEvicted ? 'NotStarted' : 'TimedOut',
        `Kubernetes stopped the test's pod: ${quote(message)}`,
      );
    // An engine that is killed can look like one that crashed on damaged data.
    const isDisrupted = conditions.some(
      it => it.type === 'DisruptionTarget' && it.status === 'True',
    );
    if (!pod || pod.metadata?.deletionTimestamp || isDisrupted)
      return gaveWay('its pod was evicted or deleted');
    const container = pod.spec!.containers.find(it => it.command)!.name;
    const { running, terminated } =
      pod.status?.containerStatuses?.find(it => it.name === container)?.state ??
      {};
    if (terminated) {
      const log = await this.#log({ ...inputs.ref, pod: name, container });
      return { ...judgeTestEnd(inputs, test, { ...terminated, log }), log };
    }
    if (phase === 'Failed')
      return notTested(
        'NotStarted',
        `The test's pod failed: ${quote(message)}`,
      );
    if (!test.podUid) return { podUid: pod.metadata!.uid };
    return running ? undefined : this.#judgeStart(inputs.ref, pod);
  }

  /** Deletes a test's pod, after which Kubernetes deletes its volumes. */
  async delete(ref: AppRef, name: string, signal: AbortSignal): Promise<void> {
    const { uid, labels, deletionTimestamp } =
      (await this.#read(ref, name, signal))?.metadata ?? {};
    // Anyone who can create a PVC can name any pod as its owner.
    if (!uid || !labels?.[TEST_KEYS.of] || deletionTimestamp) return;
    await this.options.repairGateway
      .deleteObject(podRef(ref, name), { uid, signal })
      .catch(error => {
        if (!hasReason(error, 'not-found', 'conflict')) throw error;
      });
  }

  /** Lets Kubernetes delete the PersistentVolumes that a StorageClass would retain. */
  async freeVolumes(ref: AppRef, test: StoredTest, signal: AbortSignal) {
    if (test.leavesVolumes) return;
    const { cluster, namespace, name: app } = ref;
    const pod = testPodName(app, test.id);
    const volumes = [
      ...(this.#store(ref)?.all('persistentvolumes') ?? []),
    ].filter(
      it =>
        it.reclaimPolicy === 'Retain' &&
        it.claim?.namespace === namespace &&
        isVolumeOfTest(it, pod),
    );
    for (const { name, uid } of volumes)
      await this.options.repairGateway.patchObject(
        { cluster, namespace, app, name, resource: 'persistentvolumes' },
        {
          metadata: { uid },
          spec: { persistentVolumeReclaimPolicy: 'Delete' },
        },
        { signal },
      );
  }

  #store({ cluster }: AppRef): ClusterStore | undefined {
    return this.options.fleet.clusters().get(cluster)?.watcher?.store;
  }

  #read(ref: AppRef, name: string, signal: AbortSignal) {
    return this.options.repairGateway.getObject(podRef(ref, name), {
      signal,
    }) as Promise<Pod | undefined>;
  }

  async #create(
    inputs: AppInputs,
    test: StoredTest,
    signal: AbortSignal,
  ): Promise<Progress | undefined> {
    const { repairGateway: gateway, testSettings, testTable } = this.options;
    const { ref } = inputs;
    const request = { snapshot: test.copy, ordinal: test.ordinal };
    const plan = planTest(inputs, request, { ...testSettings, ...test });
    if (typeof plan === 'string') return notTested('NotStarted', plan);
    const leavesVolumes =
      plan.retainedBy && !(await this.#mayFree(ref, signal));
    if (leavesVolumes && test.trigger !== 'manual')
      return notTested(
        'NotAllowed',
        `StorageClass ${plan.retainedBy} retains its volumes, so unattended tests require the feature volumes of connect.`,
      );
    const target = {
      ...podRef(ref, plan.manifest.metadata.name),
      app: ref.name,
    };
    const create = (dryRun: boolean) =>
      gateway.createObject(target, plan.manifest, {
        signal,
        dryRun,
      }) as Promise<Pod>;
    try {
      const [quotas, { spec }] = await Promise.all([
        gateway.listQuotas(ref, { signal }),
        create(true),
      ]);
      const overQuota = plan.whyOverQuota(quotas);
      if (overQuota) return notTested('NotStarted', overQuota);
      if ((spec?.priority ?? 0) > 0 && spec?.preemptionPolicy !== 'Never')
        return notTested(
          'NotStarted',
          `The test's pod would get PriorityClass ${spec?.priorityClassName}, and could preempt other pods. Ask an administrator to set statefulApps.restoreTests.priorityClassName to a class with preemptionPolicy: Never.`,
        );
      // Another backend replica can run the whole test meanwhile, and give its slot away.
      if (!(await testTable.claim(ref, test.id))) return undefined;
      const podUid = (await create(false)).metadata!.uid;
      return { podUid, ...(leavesVolumes && { leavesVolumes }) };
    } catch (error) {
      // Another backend replica was faster.
      if (hasReason(error, 'conflict')) return undefined;
      if (!isRefusal(error)) throw error;
      const cause = quote(toError(error).message);
      return notTested('NotStarted', `The test's pod was refused: ${cause}`);
    }
  }

  async #mayFree(ref: AppRef, signal: AbortSignal): Promise<boolean> {
    const { allowed } = await this.options.repairGateway.reviewAccess(
      ref,
      { verb: 'patch', group: '', resource: 'persistentvolumes' },
      { signal },
    );
    return allowed;
  }

  #judgeStart(ref: AppRef, { metadata, spec }: Pod): TestOutcome | undefined {
    const store = this.#store(ref);
    if (!store) return undefined;
    const claims = spec!.volumes!.flatMap(({ name, ephemeral }) =>
      ephemeral
        ? [
            store.find(
              'persistentvolumeclaims',
              `${metadata!.name}-${name}`,
              ref.namespace,
            ),
          ]
        : [],
    );
    const created = [
      metadata,
      ...claims.map(it =>
        store.find('persistentvolumes', it?.volumeName ?? ''),
      ),
    ].map(it => Date.parse(it?.creationTimestamp ?? '') || 0);
    return judgeTestStart({
      claims,
      events: [metadata, ...claims].flatMap(it =>
        store.eventsOf(it?.uid ?? ''),
      ),
      since: Math.max(...created),
      now: this.options.clock.now(),
    });
  }

  /** The pod is deleted next, so its last lines are kept with the result. */
  async #log(source: AppRef & { pod: string; container: string }) {
    const lines: string[] = [];
    try {
      for await (const line of this.options.gateway.podLog({
        ...source,
        follow: false,
        tailLines: LOG_LINES,
        signal: AbortSignal.timeout(LOG_MS),
      }))
        lines.push(line.replace(/^\S+ /, ''));
    } catch (error) {
      lines.push(`The log could not be read: ${toError(error).message}`);
    }
    // PostgreSQL cannot store a NUL.
    return lines.join('\n').slice(-LOG_LENGTH).replaceAll('\0', '');
  }
}

function quote(text: string): string {
  return asSentence(cleanText(text, MESSAGE_LENGTH));
}

function podRef({ cluster, namespace }: AppRef, name: string) {
  return { cluster, namespace, name, resource: 'pods' as const };
}
