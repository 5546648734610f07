import { Simulation } from '../simulation/Simulation';

/** Ordinals of the identities whose pods are on a node. @internal */
export function podsOn({ subject }: Simulation, node: string): number[] {
  return [...subject.identities.values()]
    .filter(({ pod, place }) => pod && place?.node === node)
    .map(({ ordinal }) => ordinal);
}
