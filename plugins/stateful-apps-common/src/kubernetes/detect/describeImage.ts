import { ImageTraits } from '../../model';
import { isBitnami, setting } from './imageSettings';
import { KNOWN_IMAGES } from './knownImages';
import { TemplateContainer } from './templateContainer';

function traitsOf(container: TemplateContainer): ImageTraits | undefined {
  const { imageName, env, envIsOpen, words, mountPaths } = container;
  const known = KNOWN_IMAGES.find(it => it.images.includes(imageName));
  // Vault's image also runs the agent that fetches another app's secrets.
  if (!known || words.includes('agent')) return undefined;
  const { images: _, bitnami, movedBy = [], refine, ...facts } = known;
  const traits: ImageTraits = { ...facts, container: container.name };
  if (isBitnami(container) && facts.dataDirectories?.length !== 0) {
    traits.dataDirectories = bitnami ? [bitnami] : undefined;
    traits.volumes = undefined;
  }
  const moved = setting(container, ...movedBy);
  if (moved && /^\/[\w./-]{0,255}$/.test(moved)) {
    traits.dataDirectories = [moved];
    traits.isCertain = true;
  } else if (moved || movedBy.some(name => env.has(name))) {
    traits.dataDirectories = undefined;
  } else if (
    words.length === 0 &&
    !envIsOpen &&
    !isBitnami(container) &&
    !mountPaths.some(path => /^\/etc\b|conf/.test(path))
  ) {
    traits.isCertain = true;
  }
  const isFollower = [...env].some(
    ([key, value]) =>
      key.endsWith('_REPLICATION_MODE') &&
      (value === 'slave' || value === 'replica'),
  );
  if (isFollower) traits.replication = 'follower';
  return { ...traits, ...refine?.(container) };
}

/**
 * The facts about the app's image, if it is well known.
 *
 * @param candidates - The containers that may be the app, and not a sidecar.
 */
export function describeImage(
  candidates: readonly TemplateContainer[],
  all: readonly TemplateContainer[],
): ImageTraits | undefined {
  const main = candidates.map(traitsOf).find(Boolean);
  // Sentinel runs beside Redis.
  const voter = all.map(traitsOf).find(it => it?.replication === 'quorum');
  return main && ['Redis', 'Valkey'].includes(main.name) && voter
    ? { ...main, name: voter.name, replication: 'quorum' }
    : main;
}
