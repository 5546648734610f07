module.exports = require('@backstage/cli/config/eslint-factory')(__dirname, {
  restrictedSrcSyntax: require('../../scripts/lint/operationNames'),
  rules: {
    // A log region must be focusable, so that a keyboard can scroll it.
    'jsx-a11y/no-noninteractive-tabindex': [
      'error',
      { tags: [], roles: ['tabpanel', 'log'], allowExpressionValues: true },
    ],
  },
});
