/** The English text of an app's logs. */
export const logsMessages = {
  title: 'Logs',
  description:
    'All containers of this app, merged by time. Logs are not redacted and can contain secrets.',
  show: 'Show the logs',
  hide: 'Hide the logs',
  loading: 'Loading the logs',
  failed: 'The logs could not be read: {{message}}',
  region: 'Logs of {{app}}',
  identities: 'Filter by replica',
  topics: 'Filter by Consul subsystem',
  search: 'Filter by text',
  previous: 'Previous container',
  wrap: 'Wrap lines',
  pause: 'Pause',
  resume: 'Resume',
  resumeWith_one: 'Resume, {{count}} new line',
  resumeWith_other: 'Resume, {{count}} new lines',
  download: 'Download',
  count_one: '{{count}} line',
  count_other: '{{count}} lines',
  following: 'New lines appear at the end.',
  paused: 'Paused: new lines are not shown.',
  empty: 'No container of this app has logged anything yet.',
  noneBefore:
    'There are no previous logs: no container has restarted, or the node has removed the old logs.',
  noMatch: 'No line matches.',
  unreadable: '{{names}} cannot be read: {{message}}',
  started: 'container {{container}} started',
  ended: 'container {{container}} exited',
  endedWhy: 'container {{container}} exited: {{why}}',
  leftOut_one:
    '{{count}} line dropped: logs arrived faster than they could be sent',
  leftOut_other:
    '{{count}} lines dropped: logs arrived faster than they could be sent',
} as const;
