/** The English text of the condensed board. */
export const overviewMessages = {
  all: 'All {{total}} replicas',
  volume: '{{path}}: {{survival}}',
  replaced: 'replaced',
  queryFailed: 'query failed',
} as const;
