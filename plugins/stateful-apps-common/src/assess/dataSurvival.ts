import { IdentityView, Survival } from '../model';

/** Least durable first. Unknown ranks low. */
const WORST_FIRST: Survival[] = [
  'dies-with-container',
  'dies-with-pod',
  'unknown',
  'dies-with-node',
  'survives-pod',
];

/**
 * The lowest durability among the volumes that hold the data directory or, if
 * that is unknown, among all volumes that may hold data.
 *
 * @internal
 */
export function dataSurvival(
  identities: ReadonlyArray<Pick<IdentityView, 'volumes'>>,
): Survival {
  const volumes = identities.flatMap(identity => {
    const holding = identity.volumes.filter(volume => volume.holdsData);
    return holding.length > 0 ? holding : identity.volumes;
  });
  return (
    WORST_FIRST.find(survival =>
      volumes.some(volume => volume.survival === survival),
    ) ?? 'not-data'
  );
}
