import { ANNOTATION_REPLICATION } from '../../annotations';
import { matchesPattern } from '../../input/namespaces';
import { asRecord } from '../../lib/json';
import { ImageDefaults } from '../../model';
import { AppAnnotations } from './appAnnotations';

/** Reads `statefulApps.images`. Throws if an entry is invalid. */
export function parseImageDefaults(value: unknown): ImageDefaults[] {
  return [value ?? []].flat().map((entry, index) => {
    const at = `statefulApps.images[${index}]`;
    const text = (key: keyof ImageDefaults): string | undefined => {
      const items = [asRecord(entry)?.[key] ?? []].flat();
      if (items.some(it => typeof it !== 'string'))
        throw new Error(`${at}.${key} must be text.`);
      return items.join().trim() || undefined;
    };
    const image = text('image');
    const replication = text('replication');
    if (!image || /[\s,]/.test(image))
      throw new Error(
        `${at}.image must be one image name or pattern, such as qdrant/qdrant.`,
      );
    if (
      replication &&
      !new AppAnnotations({
        [ANNOTATION_REPLICATION]: replication,
      }).replication()
    )
      throw new Error(
        `${at}.replication must be quorum, primary, shards or independent, or quorum,shards.`,
      );
    return {
      image,
      replication,
      dataVolumes: text('dataVolumes'),
      snapshots: text('snapshots'),
    };
  });
}

/** An image without its tag and digest. */
export function repositoryOf(image: string): string {
  return image.split('@')[0].replace(/:[^/]*$/, '');
}

/** The defaults for an image. For each setting, the first matching entry that has it wins. A pattern can omit the registry and the tag. */
export function defaultsFor(
  entries: readonly ImageDefaults[],
  image: string,
): Partial<ImageDefaults> {
  const matching = entries.filter(it =>
    [image.split('@')[0], repositoryOf(image)].some(name =>
      matchesPattern(`*/${it.image}`, `/${name}`),
    ),
  );
  const first = (key: keyof ImageDefaults) =>
    matching.find(it => it[key])?.[key];
  return {
    replication: first('replication'),
    dataVolumes: first('dataVolumes'),
    snapshots: first('snapshots'),
  };
}
