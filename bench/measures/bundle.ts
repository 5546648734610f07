import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { decode } from '@jridgewell/sourcemap-codec';
import { Result } from '../results/Result';

const PLUGIN_SOURCES = /\/plugins\/stateful-apps(-common)?\/src\//;
const FIRST_LOAD_GZIP = 60_000;

/** What this plugin adds to the scripts that the built app loads first. */
export function measureBundle(checkout: string): Result[] {
  const dist = join(checkout, 'packages', 'app', 'dist');
  const page = join(dist, 'index.html');
  if (!existsSync(page)) {
    console.log('# packages/app is not built, so B12 is skipped');
    return [];
  }
  const scripts = [
    ...readFileSync(page, 'utf8').matchAll(
      /<script[^>]*src="[^"]*?(static\/[^"]+\.js)"/g,
    ),
  ].map(([, path]) => join(dist, path));
  const added = scripts.map(pluginCodeIn).join('\n');
  return [
    {
      id: 'B12',
      measure: 'plugin code in first load, gzip',
      size: `${scripts.length} scripts`,
      unit: 'B',
      plugin: gzipSync(added).length,
      goal: { atMost: FIRST_LOAD_GZIP, required: true },
    },
  ];
}

/** The parts of a minified script that its source map attributes to this plugin. */
function pluginCodeIn(script: string): string {
  const map = `${script}.map`;
  if (!existsSync(map)) throw new Error(`There is no source map ${map}.`);
  const { sources, mappings } = JSON.parse(readFileSync(map, 'utf8'));
  const lines = readFileSync(script, 'utf8').split('\n');
  const isPlugin: boolean[] = sources.map((source: string) =>
    PLUGIN_SOURCES.test(`/${source}`),
  );
  const parts = decode(mappings).flatMap((segments, line) =>
    segments.map(([column, source], i) =>
      source !== undefined && isPlugin[source]
        ? lines[line].slice(column, segments[i + 1]?.[0])
        : '',
    ),
  );
  return parts.join('');
}
