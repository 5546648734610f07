import { toError } from '@backstage/errors';
import {
  AppRef,
  DryRunRequest,
  DryRunResult,
  RepairPlan,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  cleanText,
  RawSet,
  RawTemplate,
  templateOfRevision,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  RepairGateway,
  RepairResource,
} from '@stateful-apps/backstage-plugin-node';
import { diffTemplates } from '@stateful-apps/engine/create';
import {
  DryRuns,
  needsQuotas,
  PlannedWrite,
  planWrites,
  RawObjects,
  revisionsToRead,
  withDryRuns,
  WriteScope,
} from '@stateful-apps/engine/operations';
import { mapLimited } from '../lib/async';
import { Clock } from '../lib/clock';
import { planIdOf } from './admission';

/** An open plan is polled every ten seconds, by each of its readers. */
const CACHE_MS = 30_000;
/** For all writes of a plan together. An admission webhook has 10 s by default. */
const TIMEOUT_MS = 15_000;
const CONCURRENT_WRITES = 4;
/** Writes of one verb and resource meet the same rules, so a large app sends only this many of each. */
const MAX_ALIKE = 16;
const MAX_MESSAGE_LENGTH = 1_000;

const NOT_SENT: DryRunResult = {
  error: {
    reason: 'not-sent',
    message: `Only the first ${MAX_ALIKE} such writes were tried.`,
  },
};

type Gateway = Pick<RepairGateway, 'getObject' | 'dryRun' | 'listQuotas'>;

/** Asks the API server about the writes that steps would cause. */
export class DryRunner {
  readonly #cache = new Map<
    string,
    { at: number; dryRuns: Promise<DryRuns> }
  >();

  constructor(
    private readonly gateway: Gateway,
    private readonly clock: Clock,
    private readonly senderOnlyPolicies?: readonly string[],
  ) {}

  /** Adds the answers to a plan, from the cache unless `isFresh` is set. */
  async addTo(
    plan: RepairPlan,
    inputs: AppInputs,
    isFresh: boolean,
  ): Promise<RepairPlan> {
    if (plan.refusedBy) return plan;
    const now = this.clock.elapsed();
    for (const [key, { at }] of this.#cache)
      if (now - at >= CACHE_MS) this.#cache.delete(key);
    const { uid, generation } = inputs.statefulSet;
    const key = [
      stringifyAppRef(inputs.ref),
      uid,
      generation,
      planIdOf(plan),
    ].join();
    if (isFresh || !this.#cache.has(key)) {
      const scope = { steps: plan.steps, isRecovery: Boolean(plan.strategy) };
      this.#cache.set(key, { at: now, dryRuns: this.ask(inputs, scope) });
    }
    return withDryRuns(plan, inputs, await this.#cache.get(key)!.dryRuns);
  }

  /** Never rejects. */
  async ask(inputs: AppInputs, scope: WriteScope): Promise<DryRuns> {
    const { ref } = inputs;
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    try {
      const objects = await this.#read(inputs, scope, signal);
      const writes = planWrites(inputs, scope, objects);
      const counts = new Map<string, number>();
      const [quotas, answers] = await Promise.all([
        needsQuotas(writes)
          ? this.gateway.listQuotas(ref, { signal }).catch(() => undefined)
          : undefined,
        mapLimited(writes, CONCURRENT_WRITES, async write => {
          const kind = [
            write.request.verb,
            write.request.resource,
            write.hasDefaults,
          ].join();
          const count = (counts.get(kind) ?? 0) + 1;
          counts.set(kind, count);
          return {
            write,
            result:
              count > MAX_ALIKE
                ? NOT_SENT
                : await this.#answer(ref, write, signal),
          };
        }),
      ]);
      return {
        answers,
        quotas,
        senderOnlyPolicies: this.senderOnlyPolicies,
        changes: rollbackChanges(ref, scope, objects),
      };
    } catch (error) {
      return { answers: [], failure: errorOf(error, signal).message };
    }
  }

  async #read(
    inputs: AppInputs,
    scope: WriteScope,
    signal: AbortSignal,
  ): Promise<RawObjects> {
    const read = (resource: RepairResource, name: string) =>
      this.gateway.getObject({ ...inputs.ref, resource, name }, { signal });
    const set = await read('statefulsets', inputs.ref.name);
    if (!set) throw new Error('The StatefulSet was not found.');
    const revisions = new Map<string, RawTemplate>();
    for (const name of revisionsToRead(inputs, scope)) {
      const template = templateOfRevision(
        await read('controllerrevisions', name),
      );
      if (!template) throw new Error(`Revision ${name} was not found.`);
      revisions.set(name, template);
    }
    const [pod] = scope.steps.flatMap(({ action }) =>
      action?.type === 'prove-copy' ? action.server.pod : [],
    );
    const survivor = pod
      ? ((await read('pods', pod)) as RawTemplate)
      : undefined;
    return { set: set as RawSet, revisions, survivor };
  }

  async #answer(
    ref: AppRef,
    { request, fallback, isLater }: PlannedWrite,
    signal: AbortSignal,
  ): Promise<DryRunResult> {
    if (isLater) return {};
    const result = await this.#send(ref, request, signal);
    return fallback && result.error?.reason === 'not-found'
      ? this.#send(ref, fallback, signal)
      : result;
  }

  async #send(
    ref: AppRef,
    request: DryRunRequest,
    signal: AbortSignal,
  ): Promise<DryRunResult> {
    const result: DryRunResult = await this.gateway
      .dryRun(ref, request, { signal })
      .catch(error => ({ error: errorOf(error, signal) }));
    if (!result.error) return result;
    const message = cleanText(result.error.message, MAX_MESSAGE_LENGTH);
    return { ...result, error: { ...result.error, message } };
  }
}

/** Facts keep no pod template, so only the objects of a dry run show what a rollback changes. */
function rollbackChanges(
  { namespace, name }: AppRef,
  { steps }: WriteScope,
  { set, revisions }: RawObjects,
): DryRuns['changes'] {
  const [restored] = steps.flatMap(({ action }) =>
    action?.type === 'change-set' && 'revision' in action.change
      ? (revisions.get(action.change.revision) ?? [])
      : [],
  );
  const diff = restored ? diffTemplates(set.spec.template, restored) : [];
  if (diff.length === 0) return undefined;
  const object = {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    namespace,
    name,
  };
  return [{ object, change: 'changed', diff }];
}

function errorOf(
  error: unknown,
  signal: AbortSignal,
): NonNullable<DryRunResult['error']> {
  if (signal.aborted)
    return {
      reason: 'timeout',
      message: `No response within ${TIMEOUT_MS / 1000} s.`,
    };
  const reason = error instanceof GatewayError ? error.reason : 'unreachable';
  return { reason, message: toError(error).message };
}
