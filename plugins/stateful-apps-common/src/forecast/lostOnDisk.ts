import { nameAll } from './nameAll';

/** The statement that replicas lose their data. @internal */
export function lostOnDisk(names: readonly string[]): string {
  return `The data that ${nameAll(names)} had on disk is lost.`;
}
