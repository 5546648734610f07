import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { documentedExports, readUserDocs } from './documentedExports.mjs';
import {
  configKeysOf,
  createProgram,
  describeExport,
  resolveAlias,
} from './readTypes.mjs';

const OPENAPI =
  'plugins/stateful-apps-backend/src/schema/generated/openapi.yaml';

const readJson = file => JSON.parse(readFileSync(file, 'utf8'));

/** Timeline reasons have the type `string`, so they are read from the source, where they are the PascalCase literals. */
function timelineReasonsOf(program) {
  return program
    .getSourceFiles()
    .filter(({ fileName }) => fileName.includes('-engine/src/history'))
    .flatMap(({ text }) => text.match(/(?<=')[A-Z][A-Za-z]{5,}(?=')/g) ?? []);
}

/** Reads the flags that a command passes to `readOptions`. */
function flagsOf(file) {
  const source = readFileSync(file, 'utf8');
  const flags = source.matchAll(/([\w-]+)'?: \{\s*type: '(?:string|boolean)'/g);
  return Array.from(flags, ([, flag]) => `--${flag}`);
}

/** Reads the metrics and their labels from the manual, which a test generates from a real scrape. */
function metricsOf(root) {
  const manual = readFileSync(join(root, 'docs', 'metrics.md'), 'utf8');
  const rows = manual.matchAll(/^\| `(stateful_apps_\w+)` *\|(.*?)\|/gm);
  return Array.from(rows, ([, name, labels]) => [
    `metric ${name}`,
    labels.match(/\w+/g) ?? [],
  ]);
}

/** The annotations and labels that the plugins' source has, and that the user docs show. */
function annotationsOf(program, docs) {
  return program
    .getSourceFiles()
    .flatMap(
      ({ text }) => text.match(/(?<=')stateful-apps\.io\/[\w-]+(?=')/g) ?? [],
    )
    .filter(name => docs.includes(name));
}

/** Describes a JSON schema in the words of `describeExport`, without following references. */
function wordsOf(schema, path = '') {
  const { properties = {}, items, oneOf = [], anyOf = [], allOf = [] } = schema;
  return [
    ...(schema.enum ?? [schema.const ?? []].flat()).map(it => `${path}=${it}`),
    ...Object.entries(properties).flatMap(([name, property]) => [
      `${path}.${name}`,
      ...wordsOf(property, `${path}.${name}`),
    ]),
    ...[items ?? [], oneOf, anyOf, allOf]
      .flat()
      .flatMap(it => wordsOf(it, path)),
  ];
}

/** The operations of the OpenAPI document with their parameters, and its schemas. */
function apiOf(root) {
  const { paths, components } = parse(
    readFileSync(join(root, OPENAPI), 'utf8'),
  );
  const parameters = list =>
    list.flatMap(it => {
      const { name, schema } = it.$ref
        ? components.parameters[it.$ref.split('/').pop()]
        : it;
      return [name, ...wordsOf(schema, name)];
    });
  return [
    ...Object.entries(paths).flatMap(
      ([path, { parameters: shared = [], ...methods }]) =>
        Object.entries(methods).map(([method, operation]) => [
          `route ${method} ${path}`,
          parameters([...shared, ...(operation.parameters ?? [])]),
        ]),
    ),
    ...Object.entries(components.schemas).map(([name, schema]) => [
      `schema ${name}`,
      wordsOf(schema),
    ]),
  ];
}

function scriptsOf(root) {
  const folder = join(root, 'scripts', 'commands');
  const { scripts } = readJson(join(root, 'package.json'));
  return Object.keys(scripts).map(script => {
    const command = script.replace(/[:-](\w)/g, (_, it) => it.toUpperCase());
    const file = readdirSync(folder).find(it => it === `${command}.mjs`);
    return [`script ${script}`, file ? flagsOf(join(folder, file)) : []];
  });
}

/** The files of the published packages' entry points, by import path, and their config schemas. */
function packagesOf(root) {
  const entries = new Map();
  const configs = [];
  for (const name of readdirSync(join(root, 'plugins')).sort()) {
    const folder = join(root, 'plugins', name);
    const manifest = readJson(join(folder, 'package.json'));
    if (manifest.private) continue;
    for (const [path, file] of Object.entries(
      manifest.exports ?? { '.': manifest.main },
    )) {
      if (!/^\.\/(internal|package\.json)$/.test(path))
        entries.set(join(manifest.name, path), join(folder, file));
    }
    if (manifest.configSchema)
      configs.push(join(folder, manifest.configSchema));
  }
  return { entries, configs };
}

/**
 * Lists the exports, config keys, annotations, API, reason codes, metrics, npm scripts and flags of a checkout.
 *
 * @param {string} root
 * @returns {{ surface: Map<string, Set<string>>, undocumented: Set<string> }}
 *   The words of each subject, and the subjects that a release does not promise.
 */
export function readSurface(root) {
  const { entries, configs } = packagesOf(root);
  const program = createProgram([...entries.values(), ...configs]);
  const checker = program.getTypeChecker();
  const exportsOf = file =>
    checker.getExportsOfModule(
      checker.getSymbolAtLocation(program.getSourceFile(file)),
    );

  const docs = readUserDocs(root);
  const exports = [...entries].flatMap(([entry, file]) =>
    exportsOf(file).map(it => ({
      subject: `export ${entry.replace('@stateful-apps/backstage-', '')} ${it.name}`,
      name: it.name,
      symbol: resolveAlias(it, checker),
    })),
  );
  const documented = documentedExports(exports, docs, checker);
  const configKeys = configs.flatMap(file => {
    const config = exportsOf(file).find(({ name }) => name === 'Config');
    return configKeysOf(checker.getDeclaredTypeOfSymbol(config), program);
  });
  const subjects = [
    ...exports.map(it => [it.subject, describeExport(it.symbol, program)]),
    ...configKeys.map(key => [`config ${key}`, []]),
    ...annotationsOf(program, docs).map(name => [`annotation ${name}`, []]),
    ['reason in the timeline', timelineReasonsOf(program)],
    ...apiOf(root),
    ...metricsOf(root),
    ...scriptsOf(root),
  ];
  return {
    surface: new Map(subjects.map(([name, words]) => [name, new Set(words)])),
    undocumented: new Set(
      exports.filter(it => !documented.has(it.symbol)).map(it => it.subject),
    ),
  };
}
