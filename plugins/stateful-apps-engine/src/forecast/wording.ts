import { nameVolumes, VolumeView } from '../common';

/** The verb that agrees with a number of names. */
export function pluralizeVerb(
  names: { length: number },
  one: string,
  several: string,
): string {
  return names.length === 1 ? one : several;
}

/** As many names as fit into a sentence. */
const NAMES = 4;

/** Names as a sentence has them: `a`, `a and b`, `a, b and 7 more`. */
export function joinNames(names: readonly string[]): string {
  const shown =
    names.length > NAMES
      ? [...names.slice(0, NAMES - 1), `${names.length - NAMES + 1} more`]
      : names;
  return shown.length < 2
    ? shown.join('')
    : `${shown.slice(0, -1).join(', ')} and ${shown[shown.length - 1]}`;
}

/** The statement that replicas lose their data. */
export function describeDataLoss(
  names: readonly string[],
  mayBeCopied = false,
): string {
  return `The data that ${joinNames(names)} had on disk is lost${
    mayBeCopied ? ' unless the app copies it from another server' : ''
  }.`;
}

/** The statement that scratch space is cleared. */
export function describeScratch(volumes: readonly VolumeView[]): string {
  const isGuess = volumes.some(it => it.isGuess || !it.content);
  return `Files in ${nameVolumes(volumes)} are cleared (${isGuess ? 'probably ' : ''}scratch space).`;
}
