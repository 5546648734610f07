// Protection says whether an app's data can be brought back. Each file of
// `sources` reports its copies and gaps, and the list in `rules.ts` judges them.

export { reportsLeftMs } from './reports';
export { toolCopiesOf, toolRestores } from './restores';
export { NO_SNAPSHOT_CRDS } from './sources/snapshots';
export type { TestOutcome } from './tests/judgeTest';
export { supersededTests } from './tests/testHistory';
export { isAcceptable } from './tests/testStatus';
