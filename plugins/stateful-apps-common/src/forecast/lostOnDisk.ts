import { joinNames } from './wording';

/** The statement that replicas lose their data. @internal */
export function describeDataLoss(names: readonly string[]): string {
  return `The data that ${joinNames(names)} had on disk is lost.`;
}
