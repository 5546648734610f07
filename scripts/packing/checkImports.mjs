import { readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import ts from 'typescript';
import { Problem } from '../lib/Problem.mjs';

/**
 * The imports in a package's `dist` that its users would not have installed,
 * such as the private engine, or a library that only the engine declares.
 *
 * @param {{ manifest: Record<string, any>, folder: string }} published
 * @returns {string[]} One sentence per import.
 */
function undeclaredImports({ manifest, folder }) {
  const { name, dependencies, peerDependencies } = manifest;
  const declared = [
    name,
    ...Object.keys({ ...dependencies, ...peerDependencies }),
  ];
  const isInstalled = path =>
    path.startsWith('.') ||
    isBuiltin(path) ||
    declared.some(it => `${path}/`.startsWith(`${it}/`));
  const dist = join(folder, 'dist');
  return readdirSync(dist, { recursive: true })
    .filter(file => /\.(js|d\.ts)$/.test(file))
    .flatMap(file =>
      ts
        .preProcessFile(readFileSync(join(dist, file), 'utf8'), true, true)
        .importedFiles.map(it => it.fileName)
        .filter(path => !isInstalled(path))
        .map(
          path =>
            `${name} does not declare ${path}, which dist/${file} imports.`,
        ),
    );
}

/**
 * Throws if a built package imports what it does not declare.
 *
 * @param {Array<Parameters<typeof undeclaredImports>[0]>} packages
 */
export function checkImports(packages) {
  const found = packages.flatMap(undeclaredImports);
  if (found.length > 0) throw new Problem(found.join('\n'));
}
