import { spawnSync } from 'node:child_process';

const LIMIT_MS = 10_000;

/** Returns an installation hint if TechDocs cannot be built. */
export function whatDocsLack() {
  const { status } = spawnSync('mkdocs', ['--version'], {
    stdio: 'ignore',
    timeout: LIMIT_MS,
  });
  if (status === 0) return undefined;
  return 'mkdocs is not installed; to read the docs in the app, run: pip install mkdocs-techdocs-core';
}
