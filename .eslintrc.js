// Workspace-wide lint rules, on top of Backstage's rules in each package: which
// package or folder may import which, and how long a file may be.
// "Import rules" in contributing/code.md explains the layers.

const { readdirSync } = require('node:fs');
const { join } = require('node:path');

const PACKAGES = {
  common: 'plugins/stateful-apps-common',
  engine: 'plugins/stateful-apps-engine',
  node: 'plugins/stateful-apps-node',
  backend: 'plugins/stateful-apps-backend',
  gateway: 'plugins/kubernetes-backend-module-stateful-apps',
  catalog: 'plugins/catalog-backend-module-stateful-apps',
  scaffolder: 'plugins/scaffolder-backend-module-stateful-apps',
  etcd: 'plugins/stateful-apps-backend-module-etcd',
  nats: 'plugins/stateful-apps-backend-module-nats',
  frontend: 'plugins/stateful-apps',
  practice: 'packages/practice-cluster',
  app: 'packages/app',
  backendApp: 'packages/backend',
};

/** The workspace packages that each package may import. */
const ALLOWED_IMPORTS = {
  common: [],
  engine: ['common'],
  node: ['common'],
  backend: ['common', 'engine', 'node'],
  gateway: ['common', 'node'],
  catalog: ['common', 'node'],
  scaffolder: ['common', 'node'],
  etcd: ['common', 'node'],
  nats: ['common', 'node'],
  frontend: ['common'],
  practice: [],
  app: ['frontend', 'common'],
  backendApp: [
    'backend',
    'gateway',
    'catalog',
    'scaffolder',
    'etcd',
    'nats',
    'common',
    'node',
  ],
};

/** The folders of a package's src/ or of a folder below it, lowest first. A folder may not import a later one. */
const LAYERS = {
  common: `model lib members input backups kubernetes fleet views create setup
    operations restoreTests api entities`,
  engine: `probe logs status protection backups forecast operations restoreTests
    recommendations create setup notifications history deletedApps apps actions`,
  'engine/operations': 'facts steps judge planners plan run status',
  'engine/operations/judge': 'prechecks risks dryRuns',
  'engine/operations/planners': `shared pods peers volumes snapshots settings
    restore quorum finish`,
  node: 'gateway service',
  backend: `lib gateway context watch records probe status pods auth history
    core notifications logs protection consulBackups deletedApps create
    operations metrics apps
    activity actions setup schema`,
  gateway: 'config apiServer consul http create backup setup repair read',
  scaffolder: 'lib actions',
  frontend: 'translations api live model hooks components features legacy',
  'frontend/features': `manual owner forecast scaffolder operations backups history
    recommendations protection board volumes logs placement setup serverViews
    deletedApps nodes app fleet entity owned`,
  practice: `clock machinery programs kubelets controllers http scheduler world
    scenarios bin`,
};

/** These folders hold only tests and their data. */
const TEST_FOLDERS = /^(__\w+__|flows|released)$/;

function packageZones() {
  return Object.entries(ALLOWED_IMPORTS).flatMap(([name, allowed]) =>
    Object.keys(PACKAGES)
      .filter(other => other !== name && !allowed.includes(other))
      .map(other => ({
        target: `./${PACKAGES[name]}`,
        from: `./${PACKAGES[other]}`,
        message: `${PACKAGES[name]} may not import ${PACKAGES[other]}. Allowed workspace packages: ${allowed.map(each => PACKAGES[each]).join(', ') || 'none'}.`,
      })),
  );
}

function layerZones([name, list]) {
  const [key, ...folders] = name.split('/');
  const root = ['.', PACKAGES[key], 'src', ...folders].join('/');
  const order = list.split(/\s+/);
  const unlisted = readdirSync(join(__dirname, root), { withFileTypes: true })
    .filter(it => it.isDirectory() && !TEST_FOLDERS.test(it.name))
    .find(it => !order.includes(it.name));
  if (unlisted) {
    throw new Error(`Add ${root}/${unlisted.name} to LAYERS in .eslintrc.js.`);
  }
  return order.slice(0, -1).map((folder, i) => ({
    target: `${root}/${folder}`,
    from: order.slice(i + 1).map(later => `${root}/${later}`),
    message: `${folder} may import only the folders before it: ${order.join(', ')}.`,
  }));
}

/** A feature's model is plain data, so that it can be tested without rendering. */
const featureModelZone = {
  target: [
    `./${PACKAGES.frontend}/src/features/*/{model,*Model}.ts`,
    `./${PACKAGES.frontend}/src/features/*/model/!(*.test).ts`,
  ],
  from: [
    `./${PACKAGES.frontend}/src/components/**`,
    `./${PACKAGES.frontend}/src/features/**/*.tsx`,
  ],
  message: "A feature's model may not import components.",
};

const layers = [
  ...Object.entries(LAYERS).flatMap(layerZones),
  featureModelZone,
];

/**
 * Keeps `import/no-cycle` from walking through other packages for each file.
 * ALLOWED_IMPORTS already rules out a cycle between packages.
 */
const cyclesPerPackage = Object.values(PACKAGES).map(folder => ({
  files: [`${folder}/**/*.{ts,tsx}`],
  settings: { 'import/ignore': ['node_modules', `^(?!.*/${folder}/)`] },
}));

module.exports = {
  root: true,
  plugins: ['import'],
  settings: {
    // `import/no-cycle` follows only the files that it can parse.
    'import/extensions': ['.ts', '.tsx', '.js', '.mjs'],
    'import/parsers': { '@typescript-eslint/parser': ['.ts', '.tsx'] },
    'import/ignore': ['node_modules'],
    'import/resolver': {
      node: {
        extensions: ['.ts', '.tsx', '.d.ts', '.js', '.jsx', '.json'],
        // Workspace packages are symlinks in node_modules; the zones use real paths.
        preserveSymlinks: false,
      },
    },
  },
  rules: {
    'max-lines': ['error', 400],
    'import/no-cycle': ['error', { ignoreExternal: true }],
    'import/no-restricted-paths': [
      'error',
      { basePath: __dirname, zones: [...packageZones(), ...layers] },
    ],
  },
  overrides: [
    ...cyclesPerPackage,
    { files: ['plugins/**/*.{ts,tsx}'], rules: { complexity: ['error', 25] } },
    {
      // No package imports these, so their cycles cannot lead through a package.
      files: ['{scripts,e2e-tests,bench}/**/*.{mjs,ts}'],
      settings: {
        'import/ignore': [
          'node_modules',
          ...Object.values(PACKAGES).map(folder => `/${folder}/src/`),
        ],
      },
    },
    {
      // Tests use real parts of other folders and packages.
      files: [
        '**/*.test.{ts,tsx}',
        '**/__testUtils__/**',
        '**/__fixtures__/**',
        '**/dev/**',
        '**/src/**/testing/**',
        '**/testUtils.ts',
        '**/setupTests.ts',
      ],
      rules: { 'import/no-restricted-paths': 'off' },
    },
    {
      // Backstage reads a package's config schema from one file.
      files: ['plugins/*/config.d.ts'],
      rules: { 'max-lines': 'off' },
    },
    {
      // A test file covers all of its subject, so it may be longer.
      files: ['**/*.test.{ts,tsx}'],
      // Nothing imports a test, so it cannot be in a cycle.
      rules: {
        'max-lines': ['error', 500],
        'import/no-cycle': 'off',
        'no-restricted-syntax': [
          'error',
          {
            selector:
              "ExpressionStatement > CallExpression[callee.object.name='fc'][callee.property.name='assert']",
            message: 'Await fc.assert, or its test cannot fail.',
          },
        ],
      },
    },
    {
      files: ['**/*.tsx'],
      extends: ['plugin:jsx-a11y/recommended'],
    },
    {
      files: [
        'scripts/**/*.mjs',
        'e2e-tests/**/*.ts',
        'bench/**/*.ts',
        '*.ts',
        '*.js',
      ],
      excludedFiles: ['packages/**', 'plugins/**', 'scripts/run.js'],
      parser: '@typescript-eslint/parser',
      parserOptions: { ecmaVersion: 2024, sourceType: 'module' },
      extends: ['eslint:recommended', 'prettier'],
      env: { node: true, es2024: true },
      rules: { 'no-undef': 'off' },
    },
    {
      // Old Node.js versions must be able to parse this file to report that they are too old.
      files: ['scripts/run.js'],
      parserOptions: { ecmaVersion: 2015 },
      extends: ['eslint:recommended', 'prettier'],
      env: { node: true },
    },
    {
      // This rule mistakes the parameters in TypeScript signatures for unused variables.
      files: ['e2e-tests/**/*.ts', 'bench/**/*.ts'],
      rules: {
        'no-unused-vars': ['error', { args: 'none', ignoreRestSiblings: true }],
      },
    },
  ],
};
