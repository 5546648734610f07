export { InvalidSnapshotError } from './archive';
export { digestSnapshot, readKeys } from './contents';
export { inspectSnapshot } from './inspectSnapshot';
