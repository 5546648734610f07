/** The English text of an app's timeline. */
export const timelineMessages = {
  title: 'Timeline',
  description: 'Events and status changes, newest first.',
  show: 'Show the timeline',
  hide: 'Hide the timeline',
  loading: 'Loading the timeline',
  none: 'No events have been recorded yet.',
  partial:
    'Events may be missing, because these resources cannot be read: {{resources}}.',
  failed: 'The timeline could not be loaded: {{message}}',
  stale:
    'The timeline could not be refreshed: {{message}}. Showing data from {{time}}.',
  older: 'Show older entries',
  unfold: 'Show its events ({{total}})',
  fold: 'Hide its events ({{total}})',
  openRun: 'Steps and report',
  export: 'Save as Markdown',
  exportFailed: 'The timeline could not be saved: {{message}}',
  when: 'Time',
  state: 'Status',
  lane: 'Subject',
  what: 'Event',
  by: '{{sentence}} By {{initiator}}.',
  lanes: {
    verdict: 'App',
    member: 'Members',
    claim: 'PVCs',
    cluster: 'Cluster',
    action: 'Actions',
  },
  markdown: {
    title: 'Timeline of {{app}}',
    note: 'Timestamps are in UTC and show when each event was first observed.',
    whenUtc: 'Time (UTC)',
    source: 'Source',
    change: '{{was}} → {{state}}',
  },
} as const;
