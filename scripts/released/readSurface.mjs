import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import ts from 'typescript';

const OPTIONS = {
  target: ts.ScriptTarget.ESNext,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  jsx: ts.JsxEmit.Preserve,
  strict: true,
  lib: ['lib.es2023.d.ts'],
  types: [],
};

const readJson = file => JSON.parse(readFileSync(file, 'utf8'));

/** Follows only the project's own imports, which takes seconds instead of minutes. */
function createProgram(files) {
  const host = ts.createCompilerHost(OPTIONS);
  host.resolveModuleNameLiterals = (imports, from) =>
    imports.map(({ text }) =>
      /^(\.|@stateful-apps\/)/.test(text)
        ? ts.resolveModuleName(text, from, OPTIONS, host)
        : { resolvedModule: undefined },
    );
  return ts.createProgram(files, OPTIONS, host);
}

const variantsOf = type => (type.isUnion() ? type.types : [type]);

const literalsOf = type =>
  variantsOf(type).flatMap(it => (it.isStringLiteral() ? [it.value] : []));

/** The public properties that the project declares, over all variants of a union. */
function propertiesOf(type, program) {
  return variantsOf(type)
    .flatMap(variant => variant.getProperties())
    .filter(({ declarations = [] }) =>
      declarations.every(
        it =>
          !program.isSourceFileDefaultLibrary(it.getSourceFile()) &&
          !it.name?.getText().startsWith('#') &&
          !(ts.getCombinedModifierFlags(it) & ts.ModifierFlags.Private),
      ),
    );
}

/**
 * Describes an export by the words that callers may depend on: `=x` for a string
 * value, such as an annotation or a reason code, `.x` for a member, and `.x=y`
 * for a string value of a member.
 */
function describeExport(exported, program) {
  const checker = program.getTypeChecker();
  const isAlias = exported.flags & ts.SymbolFlags.Alias;
  const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported;
  const isValue = symbol.flags & ts.SymbolFlags.Value;
  const isType = symbol.flags & ts.SymbolFlags.Type;
  const type = isType
    ? checker.getDeclaredTypeOfSymbol(symbol)
    : checker.getTypeOfSymbol(symbol);
  const members = propertiesOf(type, program).flatMap(member => [
    `.${member.name}`,
    // The values in a constant table are descriptions, which may be reworded.
    ...(isType ? literalsOf(checker.getTypeOfSymbol(member)) : []).map(
      value => `.${member.name}=${value}`,
    ),
  ]);
  return [
    ...(isValue ? ['value'] : []),
    ...(isType ? ['type'] : []),
    ...literalsOf(type).map(value => `=${value}`),
    ...members,
  ];
}

/** Lists the keys below a type of `config.d.ts` as dotted paths. */
function configKeysOf(type, program, prefix = '') {
  const checker = program.getTypeChecker();
  return propertiesOf(type, program).flatMap(member => {
    const value = checker.getNonNullableType(checker.getTypeOfSymbol(member));
    const key = `${prefix}${member.name}`;
    const inner = value.getNumberIndexType() ?? value;
    return [key, ...configKeysOf(inner, program, `${key}.`)];
  });
}

/** Timeline reasons have the type `string`, so they are read from the source, where they are the PascalCase literals. */
function timelineReasonsOf(program) {
  return program
    .getSourceFiles()
    .filter(({ fileName }) => fileName.includes('-common/src/timeline'))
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
    new Set(labels.match(/\w+/g)),
  ]);
}

/**
 * Lists the exports, config keys, reason codes, metrics, npm scripts and flags of a checkout.
 *
 * @returns a set of words for each subject.
 */
export function readSurface(root) {
  const entries = [];
  const configs = [];
  for (const folder of readdirSync(join(root, 'plugins')).sort()) {
    const manifest = join(root, 'plugins', folder, 'package.json');
    const { name, main, exports, configSchema } = readJson(manifest);
    const inPackage = file => join(dirname(manifest), file);
    for (const [path, file] of Object.entries(exports ?? { '.': main })) {
      // `./internal` serves only this project's packages, and may change.
      if (path !== './internal' && !file.endsWith('.json'))
        entries.push([join(name, path), inPackage(file)]);
    }
    if (configSchema) configs.push(inPackage(configSchema));
  }
  const program = createProgram([...entries.map(([, it]) => it), ...configs]);
  const checker = program.getTypeChecker();
  const exportsOf = file =>
    checker.getExportsOfModule(
      checker.getSymbolAtLocation(program.getSourceFile(file)),
    );

  const surface = new Map(metricsOf(root));
  for (const [entry, file] of entries) {
    const name = entry.replace('@stateful-apps/backstage-', '');
    for (const symbol of exportsOf(file)) {
      const words = describeExport(symbol, program);
      surface.set(`export ${name} ${symbol.name}`, new Set(words));
    }
  }
  for (const file of configs) {
    const config = exportsOf(file).find(({ name }) => name === 'Config');
    const type = checker.getDeclaredTypeOfSymbol(config);
    for (const key of configKeysOf(type, program)) {
      surface.set(`config ${key}`, new Set());
    }
  }
  surface.set('reason in the timeline', new Set(timelineReasonsOf(program)));
  const { scripts } = readJson(join(root, 'package.json'));
  for (const script of Object.keys(scripts)) {
    const command = script.replace(/[:-](\w)/g, (_, it) => it.toUpperCase());
    const folder = join(root, 'scripts', 'commands');
    const file = readdirSync(folder).find(it => it === `${command}.mjs`);
    const flags = file ? flagsOf(join(folder, file)) : [];
    surface.set(`script ${script}`, new Set(flags));
  }
  return surface;
}
