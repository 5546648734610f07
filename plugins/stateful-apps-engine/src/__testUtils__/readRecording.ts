import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AppInputs, MemberProbe } from '../common';

/** Recorded on a real cluster with Consul 1.14.11; see the README of the fixtures. */
export function readRecording(name: string): AppInputs {
  const file = join(__dirname, '../__fixtures__/observed', `${name}.json`);
  const inputs = JSON.parse(readFileSync(file, 'utf8'));
  const probes: MemberProbe[] = inputs.probes;
  return { ...inputs, probes: new Map(probes.map(it => [it.podUid, it])) };
}
