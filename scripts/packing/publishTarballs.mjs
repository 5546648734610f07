import { npm } from '../lib/npm.mjs';
import { Problem } from '../lib/Problem.mjs';
import { say } from '../lib/say.mjs';

/** Validates `--registry`. It has no default, because a published version is permanent. */
export function readRegistry(text = '') {
  if (!/^https?:\/\//.test(text) || !URL.canParse(text)) {
    throw new Problem(
      'Name the registry by its HTTP or HTTPS URL: npm run release -- --registry <url>. Nothing was published.',
    );
  }
  const { username, password, href } = new URL(text);
  if (username || password) {
    throw new Problem(
      'The URL of --registry must have no credentials. Put a token in your .npmrc. Nothing was published.',
    );
  }
  return href;
}

/** With this order, an interrupted release leaves no package that cannot be installed. */
function dependenciesFirst(tarballs) {
  const ordered = new Set();
  const add = tarball => {
    const { dependencies = {} } = tarball.manifest;
    tarballs
      .filter(({ manifest }) => manifest.name in dependencies)
      .forEach(add);
    ordered.add(tarball);
  };
  tarballs.forEach(add);
  return ordered;
}

/**
 * Publishes tarballs, never folders: npm would leave `workspace:` ranges in a
 * folder's manifest. Skips versions that exist, so a rerun resumes a release.
 */
export async function publishTarballs(
  tarballs,
  { registry, tag, isDryRun },
  runNpm = npm,
) {
  // A scope's registry in .npmrc takes precedence over --registry.
  const target = [
    `--registry=${registry}`,
    `--@stateful-apps:registry=${registry}`,
  ];
  const flags = [
    ...(tag ? [`--tag=${tag}`] : []),
    ...(isDryRun ? ['--dry-run'] : []),
  ];
  for (const { manifest, path } of dependenciesFirst(tarballs)) {
    const id = `${manifest.name}@${manifest.version}`;
    const found = await runNpm(['view', id, 'version', ...target]);
    if (
      found.code === 0 &&
      found.output.split('\n').includes(manifest.version)
    ) {
      say(`skipped ${id}: the registry already has this version`);
      continue;
    }
    const { code, output } = await runNpm([
      'publish',
      path,
      ...target,
      ...flags,
      '--loglevel=error',
    ]);
    if (code !== 0) {
      throw new Problem(
        `${output}\n${id} could not be published to ${registry}. Fix the cause, and run the command again on the same commit.`,
      );
    }
    say(`${isDryRun ? 'would publish' : 'published'} ${id} to ${registry}`);
  }
}
