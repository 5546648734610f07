import {
  AppInputs,
  appUidOf,
  asSentence,
  ClaimFacts,
  cleanText,
  EventFacts,
  MINUTE_MS,
  RestoreTestCode,
  StoredTest,
  TEST_ENGINES,
  TEST_SECONDS,
  TestEnd,
} from '../common';
import { judgeTest, TestOutcome } from '../protection/tests/judgeTest';
import { createContext } from '../status/createContext';
import { newest, quoteDriver } from '../status/waits/events';
import { findClaimWait } from '../status/waits/findWait';
import { EngineId } from './testPod';

/** Provisioners retry, so a refusal counts only after this time. */
const REFUSAL_MS = 3 * MINUTE_MS;
/** How long a pod may take to start, once its volumes exist. */
const START_MS = 15 * MINUTE_MS;
const MESSAGE_LENGTH = 300;

/** A refusal that says nothing about the snapshot. */
const OF_STORAGE =
  /ResourceExhausted|DeadlineExceeded|Unavailable|quota|capacity|space|limit|credential|secret|denied/i;

/** @internal */
export const notTested = (
  code: RestoreTestCode,
  reason: string,
): TestOutcome => ({
  state: 'not-tested',
  code,
  reason,
});

/** The outcome of a test that has made way. @internal */
export const gaveWay = (to: string): TestOutcome =>
  notTested('GaveWay', `The test was stopped, because ${to}.`);

/**
 * Why a running test must stop for its app's sake.
 *
 * @param inputs - `undefined` if the app is gone.
 * @internal
 */
export function whyGiveWay(
  inputs: AppInputs | undefined,
  { appUid, sources = [], trigger }: Omit<StoredTest, 'reason' | 'state'>,
): string | undefined {
  if (!inputs || appUidOf(inputs.statefulSet) !== appUid)
    return 'its StatefulSet was deleted';
  const { snapshots, pods } = inputs;
  const isLeaving = (uid: string) =>
    snapshots?.items.every(it => it.uid !== uid || it.deletionTimestamp);
  if (!snapshots?.unreadable && sources.some(it => isLeaving(it.uid)))
    return 'its snapshot was deleted';
  // Somebody who starts a test during an outage needs its answer.
  const waiting =
    trigger !== 'manual' &&
    pods.find(({ conditions }) =>
      conditions.some(
        it => it.type === 'PodScheduled' && it.status === 'False',
      ),
    );
  return waiting ? `${waiting.name} waits for a node` : undefined;
}

/** What the cluster shows of a test whose container has not started. @internal */
export interface TestStart {
  /** `undefined` for a PVC that does not exist. */
  claims: ReadonlyArray<ClaimFacts | undefined>;
  /** Those of its pod and its PVCs. */
  events: EventFacts[];
  /** When its pod, or its newest volume, was created. */
  since: number;
  now: number;
}

/** How a test ends whose pod does not start. `undefined` while waiting can help. @internal */
export function judgeTestStart({
  claims,
  events,
  since,
  now,
}: TestStart): TestOutcome | undefined {
  if (now - since < REFUSAL_MS) return undefined;
  const waits = claims.flatMap(
    claim => (claim && findClaimWait(claim, { events }, now)) ?? [],
  );
  const refusal = waits.find(it => it.isAbandoned)?.event;
  const quote = (event?: EventFacts) =>
    event
      ? asSentence(cleanText(quoteDriver(event.message), MESSAGE_LENGTH))
      : 'No event names a cause.';
  if (
    refusal?.reason === 'ProvisioningFailed' &&
    /snapshot/i.test(refusal.message.replace(/StorageClass "[^"]*"/, '')) &&
    !OF_STORAGE.test(refusal.message)
  )
    return notTested(
      'SnapshotRefused',
      `The driver refused to restore the snapshot: ${quote(refusal)}`,
    );
  const isStuck = refusal ?? claims.includes(undefined);
  const limitMs = waits.length > 0 ? TEST_SECONDS * 1000 : START_MS;
  if (!isStuck && now - since < limitMs) return undefined;
  const cause = refusal ?? newest(events.filter(it => it.type === 'Warning'));
  return notTested(
    'NotStarted',
    `The test's pod did not start: ${quote(cause)}`,
  );
}

/** How a test ends whose container has ended, and after how long the data was usable. @internal */
export function judgeTestEnd(
  inputs: AppInputs,
  test: StoredTest,
  end: TestEnd & { startedAt?: string; finishedAt?: string },
): TestOutcome & Pick<StoredTest, 'usableSeconds'> {
  const finding = TEST_ENGINES[test.engine as EngineId].read(end);
  const outcome = judgeTest(createContext(inputs), test, finding);
  if (finding.state !== 'passed' || outcome.state !== 'passed') return outcome;
  const ranMs =
    Date.parse(end.finishedAt ?? '') - Date.parse(end.startedAt ?? '');
  const endedAt = Math.min(
    Date.parse(inputs.now),
    Date.parse(end.finishedAt ?? '') || Infinity,
  );
  const afterOpenMs = ranMs - (finding.openSeconds ?? NaN) * 1000 || 0;
  const ms = endedAt - Math.max(afterOpenMs, 0) - Date.parse(test.startedAt);
  return { ...outcome, usableSeconds: Math.max(Math.ceil(ms / 1000), 1) };
}
