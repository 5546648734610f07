import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { resolveAlias } from './readTypes.mjs';

/**
 * The README, the manual without its design pages, and the packages' READMEs.
 *
 * @param {string} root
 * @returns {string}
 */
export function readUserDocs(root) {
  const list = folder =>
    readdirSync(join(root, folder)).map(it => join(folder, it));
  return [
    'README.md',
    ...list('docs'),
    ...list('docs/reference'),
    ...list('plugins').map(it => join(it, 'README.md')),
  ]
    .filter(file => file.endsWith('.md'))
    .map(file => readFileSync(join(root, file), 'utf8'))
    .join('\n');
}

/** The names in TypeScript samples and in inline code. Without a capital, a word is a folder or a key. */
function namesIn(docs) {
  const code = [...docs.matchAll(/```(\w*)([^]*?)```|`([^`\n]+)`/g)].map(
    ([, language, block, inline]) => (/^tsx?$/.test(language) ? block : inline),
  );
  return new Set(code.join(' ').match(/\w*[A-Z]\w*/g));
}

/** The names in a declaration that its users see: its types, and the items of a list, such as that of the permissions. */
function mentionsOf(node) {
  if (ts.isTypeReferenceNode(node) || ts.isTypeQueryNode(node))
    return [
      node.typeName ?? node.exprName,
      ...(node.typeArguments ?? []).flatMap(mentionsOf),
    ];
  if (ts.isIdentifier(node)) {
    const { parent } = node;
    const isMention =
      ts.isExpressionWithTypeArguments(parent) ||
      ts.isArrayLiteralExpression(parent);
    return isMention ? [node] : [];
  }
  const found = [];
  ts.forEachChild(node, child => {
    if (child !== node.body) found.push(...mentionsOf(child));
  });
  return found;
}

/**
 * The exports that the user docs show, each package's plugin or module, and all that these mention.
 *
 * @param {Array<{ name: string, symbol: ts.Symbol }>} exports
 * @param {string} docs
 * @param {ts.TypeChecker} checker
 * @returns {Set<ts.Symbol>}
 */
export function documentedExports(exports, docs, checker) {
  const shown = namesIn(docs).add('default');
  const found = new Set(
    exports.filter(it => shown.has(it.name)).map(it => it.symbol),
  );
  // The loop also visits the symbols that it adds.
  for (const { declarations = [] } of found) {
    for (const name of declarations.flatMap(mentionsOf)) {
      const symbol = checker.getSymbolAtLocation(name);
      if (symbol) found.add(resolveAlias(symbol, checker));
    }
  }
  return found;
}
