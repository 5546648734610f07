const TESTS = ['**/*.test.ts', '**/__testUtils__/**', '**/__fixtures__/**'];

const asInput = 'The engine is pure: take this as an input.';

/** Keeps I/O, the clock and randomness out of the decisions. */
const purity = {
  'no-restricted-imports': [
    'error',
    {
      paths: require('node:module').builtinModules,
      patterns: ['node:*', '@backstage/*', '!@backstage/errors'],
    },
  ],
  'no-restricted-globals': [
    'error',
    ...[
      'console',
      'crypto',
      'fetch',
      'globalThis',
      'performance',
      'process',
      'require',
      'setImmediate',
      'setInterval',
      'setTimeout',
    ].map(name => ({ name, message: asInput })),
  ],
  'no-restricted-properties': [
    'error',
    { object: 'Date', property: 'now', message: asInput },
    { object: 'Math', property: 'random', message: asInput },
  ],
  'no-restricted-syntax': [
    'error',
    {
      selector:
        'NewExpression[callee.name=Date][arguments.length=0], CallExpression[callee.name=Date], ImportExpression',
      message: asInput,
    },
    ...require('../../scripts/lint/operationNames'),
  ],
};

module.exports = require('@backstage/cli/config/eslint-factory')(__dirname, {
  rules: {
    // Backstage requires each importer, even another package's test, to repeat the
    // `dependencies` of an inline package. So this one has `devDependencies`, and
    // scripts/packing/checkImports.mjs checks that the backend declares what it runs.
    '@backstage/no-undeclared-imports': 'off',
  },
  overrides: [
    {
      files: ['src/**/*.ts'],
      excludedFiles: TESTS,
      rules: purity,
    },
    {
      // Tests use real parts of other packages.
      files: ['**/__testUtils__/**'],
      rules: { '@backstage/no-mixed-plugin-imports': 'off' },
    },
  ],
});
