/** The English text of the condensed board. */
export const overviewMessages = {
  all: 'All {{total}} replicas',
  volume: '{{path}}: {{survival}}',
  kept: 'Kept PVCs',
  usage: '{{percent}}% used',
  usageOfDisk: 'disk {{percent}}% used',
  replaced: 'replaced',
  queryFailed: 'query failed',
} as const;
