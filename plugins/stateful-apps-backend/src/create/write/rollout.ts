import {
  AppManifests,
  AppRef,
  CreateAppResult,
  ObjectChange,
  RepairApproval,
  RepairPlanView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import {
  appPagePath,
  replicasOf,
  setOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  correctedPods,
  ExistingApp,
  fitManifests,
  PreflightFacts,
} from '@stateful-apps/engine/create';
import { Clock, sleep } from '../../lib/clock';
import { CallOptions } from '../../lib/http';
import { AppStore } from '../../status/AppStore';

const POLL_MS = 500;
/** A server leaves within its grace period, which is 30 s by default, and an election may follow. */
const SHRINK_MS = 120_000;
/** The watch shows a new revision well within this time. */
const SEEN_MS = 15_000;

/** The repair service with its permission checks and auditing. */
export interface RolloutRepairs {
  plan(
    ref: AppRef,
    request: RepairRequest,
    call: CallOptions,
  ): Promise<RepairPlanView>;
  start(
    ref: AppRef,
    approval: RepairApproval,
    call: CallOptions,
  ): Promise<unknown>;
}

interface Waiting {
  store: Pick<AppStore, 'get'>;
  clock: Clock;
  call: CallOptions;
}

async function until(
  { clock, call }: Waiting,
  limitMs: number,
  isMet: () => Promise<boolean>,
): Promise<boolean> {
  const { signal = new AbortController().signal } = call;
  const end = clock.elapsed() + limitMs;
  while (!signal.aborted && clock.elapsed() < end) {
    if (await isMet()) return true;
    await sleep(clock, POLL_MS, signal);
  }
  return false;
}

/** The StatefulSet as it is, with the requested number of replicas. */
export function onlyScaled(
  { request, current }: PreflightFacts,
  app: ExistingApp,
): AppManifests {
  const set = setOf(
    fitManifests(
      { ...request, options: current ?? request.options },
      app,
      false,
    ),
  );
  set.spec!.replicas = replicasOf(request.options);
  return { objects: [set], secrets: [] };
}

/**
 * Writes the rest of a request once the surplus servers have left. With one
 * write, Kubernetes would stop a remaining server at the same time.
 */
export async function afterShrinking(
  scaled: CreateAppResult,
  { request }: PreflightFacts,
  waiting: Waiting,
  writeRest: () => Promise<CreateAppResult>,
): Promise<CreateAppResult> {
  const servers = replicasOf(request.options);
  const [{ object, diff }] = scaled.changes;
  const haveLeft = await until(waiting, SHRINK_MS, async () => {
    const { verdict, identities, quorum } =
      waiting.store.get(request.ref)?.view ?? {};
    return (
      verdict?.state === 'healthy' &&
      identities?.length === servers &&
      quorum?.voters === servers
    );
  });
  const rest = haveLeft ? await writeRest() : undefined;
  if (rest?.outcome === 'done') {
    const changes = rest.changes.map((it): ObjectChange =>
      it.object.kind === object.kind
        ? { object, change: 'changed', diff: [...diff, ...it.diff] }
        : it,
    );
    return { ...rest, preflight: scaled.preflight, changes };
  }
  const cause =
    rest?.failure?.message ??
    rest?.preflight.findings.find(it => it.level === 'refusal')?.sentence ??
    'The cluster is not healthy again yet.';
  return {
    ...scaled,
    outcome: 'failed',
    failure: {
      object,
      message: `It was scaled to ${servers}, but its pod template is unchanged. ${cause}`,
      next: 'Repeat the request once the app is healthy.',
    },
  };
}

/**
 * With `OrderedReady`, Kubernetes never replaces a broken pod
 * (kubernetes#67250). The create credential cannot delete pods, so this starts
 * `free-rollout` if the caller may run it, and the request accepts its loss.
 *
 * @returns the notes for the result.
 */
export async function freeRollout(
  facts: PreflightFacts,
  repairer: RolloutRepairs,
  waiting: Waiting,
): Promise<string[]> {
  const pods = correctedPods(facts);
  const set = facts.observed?.statefulSet;
  if (pods.length === 0 || set?.podManagementPolicy !== 'OrderedReady')
    return [];
  const { ref, overwritePages } = facts.request;
  const { call } = waiting;
  const request = { repair: 'free-rollout' } as const;
  let cause = '';
  const isStarted = await until(waiting, SEEN_MS, async () => {
    const {
      id: planId,
      expiresAt,
      guards,
      refusedBy,
      loss,
    } = await repairer.plan(ref, request, call);
    cause = guards.find(it => it.guard === refusedBy)?.sentence ?? '';
    if (refusedBy) return false;
    const acceptsLoss = loss?.isPagesOnly && overwritePages;
    if (loss && !acceptsLoss) throw new Error(loss.sentence);
    await repairer.start(
      ref,
      {
        request,
        planId,
        expiresAt,
        name: ref.name,
        acceptsLoss,
        reason: 'A create request corrected the pod template.',
      },
      call,
    );
    return true;
  }).catch((error: Error) => {
    cause = error.message;
    return false;
  });
  const names = pods.join(', ');
  return [
    isStarted
      ? `The operation free-rollout is replacing ${names}, which blocked the rollout.`
      : `The rollout waits until ${names} is ready or deleted, and free-rollout did not start. ${cause} Its plan has the command: ${appPagePath(ref)}?repair=free-rollout`,
  ];
}
