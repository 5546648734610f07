import { AppInputs, MemberProbe } from '../common';
import { RECORDED } from './RECORDED';

/** A new copy of a recorded fixture. */
export function readInputs(name: keyof typeof RECORDED): AppInputs {
  const copy = JSON.parse(JSON.stringify(RECORDED[name]));
  const probes: MemberProbe[] = copy.probes;
  return {
    ...copy,
    probes: new Map(probes.map(probe => [probe.podUid, probe])),
  };
}
