import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { CONSUL_VERSION } from '../../../packages/practice-cluster/src/programs/consul/consulVersion';
import {
  Recording,
  SCENARIOS,
} from '../../../packages/practice-cluster/src/scenarios';
import { shell } from '../shell';

/** The practice cluster is tested against these, so they must be of the version that it simulates. */
const REFERENCE = 'packages/practice-cluster/src/scenarios/recorded.json';

/**
 * Replaces the recordings of the same scenarios, and returns the file's path.
 * Recordings of any other version of Consul go to a separate file.
 */
export async function keepRecordings(
  checkout: string,
  recordings: readonly Recording[],
  consulVersions: ReadonlySet<string>,
): Promise<string> {
  const version = [...consulVersions].join('-') || 'unknown';
  const path =
    version === CONSUL_VERSION
      ? REFERENCE
      : `.cache/recordings/consul-${version}.json`;
  const file = join(checkout, path);
  const before: Recording[] = existsSync(file)
    ? JSON.parse(await readFile(file, 'utf8'))
    : [];
  const kept = SCENARIOS.flatMap(({ name }) => {
    const found = [...recordings, ...before].find(
      ({ scenario }) => scenario === name,
    );
    return found ? [found] : [];
  });
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, JSON.stringify(kept));
  const prettier = join(checkout, 'node_modules', '.bin', 'prettier');
  await shell(prettier, ['--write', file]);
  return path;
}
