import { AppInputs, StoredTest, VolumeSnapshotFacts } from '../../common';

/** Whether a test found damage or missing data that nobody has accepted. */
export const hasFailed = (test: StoredTest): boolean =>
  test.state === 'failed' && !test.acceptedBy;

/** The result of a snapshot's last test that had one. */
export function testResultOf(
  { restoreTests }: AppInputs,
  { uid }: Pick<VolumeSnapshotFacts, 'uid'>,
): 'passed' | 'failed' | undefined {
  const test = restoreTests?.tests.find(
    it =>
      (it.state === 'passed' || hasFailed(it)) &&
      it.sources?.some(source => source.uid === uid),
  );
  return test && (test.state === 'passed' ? 'passed' : 'failed');
}

/** Whether the last test of a Consul backup that had a result failed. */
export function hasBackupFailed(
  { restoreTests }: Pick<AppInputs, 'restoreTests'>,
  { id }: { id: string },
): boolean {
  const test = restoreTests?.tests.find(
    it => it.copy === id && (it.state === 'passed' || hasFailed(it)),
  );
  return test !== undefined && hasFailed(test);
}
