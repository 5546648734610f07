import {
  memoize,
  publicTest,
  RESTORE_TEST_STATES,
  RestoreTestCode,
  RestoreTestStatus,
  StoredTest,
} from '../../common';
import { AssessContext } from '../../status/context';
import { usableSnapshots } from '../../status/volumes/snapshots';
import { nextRehearsal } from './nextRehearsal';
import { awaitsRetest, nextTest } from './nextTest';
import { ownTests, TestedReplica, testedReplicas } from './testHistory';

/** The page shows these causes, and no further attempt changes them. */
const PERMANENT: ReadonlyArray<RestoreTestCode | undefined> = [
  'NoProgram',
  'NotAllowed',
];

/** Whether a test failed because the data is gone, which can be intended. */
export const isAcceptable = ({ state, code }: StoredTest): boolean =>
  state === 'failed' && (code === 'Emptied' || code === 'NoFiles');

const unattended = (context: AssessContext) =>
  context.set.app.kind === 'consul'
    ? nextRehearsal(context)
    : nextTest(context);

const nameCopy = ({ copy, takenAt }: StoredTest) =>
  takenAt ? `${copy} from ${takenAt}` : copy;

function describeLastPass(context: AssessContext, passed?: StoredTest): string {
  if (!passed) return 'No earlier copy has passed.';
  const isListed = (uid: string) =>
    usableSnapshots(context).some(it => it.uid === uid);
  return (passed.sources ?? []).every(it => isListed(it.uid))
    ? `The last copy that passed is ${nameCopy(passed)}.`
    : `The last copy that passed, ${nameCopy(passed)}, is no longer available.`;
}

function describeFailure(
  context: AssessContext,
  replica: TestedReplica,
): string {
  const [failed] = replica.failures;
  const pending =
    context.inputs.restoreTests?.schedule && !unattended(context).skipped
      ? 'A new copy is tested next, because the live data may be affected too.'
      : 'Take a new copy and test it, because the live data may be affected too.';
  const scope = awaitsRetest(replica)
    ? pending
    : 'Two copies have failed, so the live data is probably affected too.';
  return [
    `The copy from ${failed.takenAt ?? failed.copy} failed its restore test.`,
    failed.reason,
    scope,
    describeLastPass(context, replica.passed),
    ...(isAcceptable(failed)
      ? ['If you deleted the data on purpose, accept the result.']
      : []),
  ].join(' ');
}

type Summary = Pick<RestoreTestStatus, 'state' | 'reason' | 'isRepeated'> & {
  last?: StoredTest;
};

function summarize(context: AssessContext, replica: TestedReplica): Summary {
  const { tests, failures, passed, ordinals } = replica;
  if (failures.length > 0)
    return {
      state: 'failed',
      reason: describeFailure(context, replica),
      last: failures[0],
      ...(!awaitsRetest(replica) && { isRepeated: true }),
    };
  const [last, before] = tests;
  if (last?.state === 'not-tested') {
    const isRepeated =
      before?.state === 'not-tested' && !PERMANENT.includes(last.code);
    return {
      state: 'not-tested',
      reason: last.reason,
      last,
      ...(isRepeated && { isRepeated }),
    };
  }
  // What passed before an accepted failure is not the app's data any more.
  if (passed && !last.acceptedBy) {
    const state = passed.engine === 'files' ? 'readable' : 'passed';
    return { state, reason: passed.reason, last: passed };
  }
  const subject =
    testedReplicas(context).length > 1
      ? `${context.set.name}-${ordinals[0]}`
      : 'the present data';
  return { state: 'never', reason: `No copy of ${subject} has been tested.` };
}

/** How far the app's restores are proven. `undefined` if it has no copy to test. */
export const testStatus = memoize(
  (context: AssessContext): RestoreTestStatus | undefined => {
    const { set, inputs } = context;
    const isConsul = set.app.kind === 'consul';
    const hasCopy = isConsul
      ? inputs.backups?.status?.lastAt
      : usableSnapshots(context).length > 0;
    if (!inputs.restoreTests || !(hasCopy || ownTests(context).length > 0))
      return undefined;
    const rank = (it: Summary) => RESTORE_TEST_STATES.indexOf(it.state);
    const [worst] = testedReplicas(context)
      .map(it => summarize(context, it))
      .sort(
        (a, b) =>
          rank(a) - rank(b) ||
          Number(!a.isRepeated) - Number(!b.isRepeated) ||
          (a.last?.startedAt ?? '').localeCompare(b.last?.startedAt ?? ''),
      );
    if (!worst) return undefined;
    const { last, ...summary } = worst;
    const running = inputs.restoreTests.tests.find(
      it => it.state === 'running',
    );
    const { schedule } = inputs.restoreTests;
    const { next, skipped } = unattended(context);
    const nextAt = next && new Date(next.at).toISOString();
    return {
      ...summary,
      ...(last && { testedAt: last.finishedAt, last: publicTest(last) }),
      ...(last && isAcceptable(last) && { isAcceptable: true }),
      ...(running ? { running: publicTest(running) } : nextAt && { nextAt }),
      ...(schedule && { schedule }),
      ...(skipped && { skipped }),
    };
  },
);

/** Why protection is Unknown, if the driver has refused a replica's last two restores. */
export function whyRefused(context: AssessContext): string | undefined {
  if (!context.inputs.restoreTests?.tests.length) return undefined;
  const refused = testedReplicas(context).find(({ tests }) =>
    [tests[0], tests[1]].every(it => it?.code === 'SnapshotRefused'),
  );
  return (
    refused &&
    `The snapshots may not restore: two tests in a row could not. ${refused.tests[0].reason}`
  );
}
