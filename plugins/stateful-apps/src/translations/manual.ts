/** The English text of the manual's drawer and of links to it. */
export const manualMessages = {
  title: 'Manual',
  open: '{{reason}}: open in the manual',
  loading: 'Loading the manual',
  failed:
    'The manual could not be loaded: {{message}}. Reload the page, or read {{file}} in the plugin’s repository.',
  source: 'From {{file}}',
} as const;
