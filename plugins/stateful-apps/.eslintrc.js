const config = require('@backstage/cli/config/eslint-factory')(__dirname, {
  rules: {
    // A log region must be focusable, so that a keyboard can scroll it.
    'jsx-a11y/no-noninteractive-tabindex': [
      'error',
      { tags: [], roles: ['tabpanel', 'log'], allowExpressionValues: true },
    ],
  },
});

// For a frontend package, Backstage ignores `restrictedSrcSyntax`.
const [, ...ofBackstage] = config.rules['no-restricted-syntax'];
config.rules['no-restricted-syntax'] = [
  'error',
  ...ofBackstage,
  ...require('../../scripts/lint/operationNames'),
];

module.exports = config;
