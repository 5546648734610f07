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

/** Follows only the project's own imports, which takes seconds instead of minutes. */
export function createProgram(files) {
  const host = ts.createCompilerHost(OPTIONS);
  host.resolveModuleNameLiterals = (imports, from) =>
    imports.map(({ text }) =>
      /^(\.|@stateful-apps\/)/.test(text)
        ? ts.resolveModuleName(text, from, OPTIONS, host)
        : { resolvedModule: undefined },
    );
  return ts.createProgram(files, OPTIONS, host);
}

/** The declared symbol behind an import or a re-export. */
export const resolveAlias = (symbol, checker) =>
  symbol.flags & ts.SymbolFlags.Alias
    ? checker.getAliasedSymbol(symbol)
    : symbol;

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
export function describeExport(symbol, program) {
  const checker = program.getTypeChecker();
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
export function configKeysOf(type, program, prefix = '') {
  const checker = program.getTypeChecker();
  return propertiesOf(type, program).flatMap(member => {
    const value = checker.getNonNullableType(checker.getTypeOfSymbol(member));
    const key = `${prefix}${member.name}`;
    const inner = value.getNumberIndexType() ?? value;
    return [key, ...configKeysOf(inner, program, `${key}.`)];
  });
}
