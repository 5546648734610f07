/** The English text of recommendations. */
export const adviceMessages = {
  title: 'Recommendations',
  description: 'Changes that make the app more resilient, most severe first.',
  show: 'Show recommendations',
  hide: 'Hide recommendations',
  loading: 'Loading recommendations',
  none: 'No recommendations. All checks ran.',
  code: 'Code',
  showDismissed: 'Show dismissed ({{total}})',
  hideDismissed: 'Hide dismissed ({{total}})',
  allDismissed: 'All recommendations are dismissed.',
  howToDismiss:
    'To dismiss a recommendation, add its code to the annotation {{annotation}} of the StatefulSet.',
  noneOfChecked: 'No recommendations from the checks that ran.',
  failed: 'The recommendations could not be loaded: {{message}}',
  stale:
    'The recommendations could not be refreshed: {{message}}. Showing data from {{time}}.',
  asOf: 'Based on data from {{time}}.',
  source:
    '{{tool}} manages these objects ({{name}}). Make changes in its source.',
  severity: { high: 'High', medium: 'Medium', low: 'Low' },
  risk: 'Risk',
  remedy: 'Fix',
  where: 'Where',
  showPatch: 'Show the patch',
  showCommands: 'Show the commands',
  hidePatch: 'Hide the patch',
  hideCommands: 'Hide the commands',
  patch: 'advice.yaml',
  patchHint: {
    strategic: 'Strategic merge patch for {{object}}',
    json: 'JSON patch for {{object}}',
    create: 'New object {{object}}',
  },
  remakes:
    'Kubernetes rejects this change to the existing object, so the commands recreate the object.',
  copyPatch: 'Copy the YAML of “{{sentence}}”',
  commands: 'Commands',
  copyCommands: 'Copy the commands of “{{sentence}}”',
  notChecked: 'Skipped checks',
} as const;
