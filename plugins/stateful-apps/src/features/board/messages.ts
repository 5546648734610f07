/** The English text of the condensed board. */
export const overviewMessages = {
  all: 'All {{total}} replicas',
  volume: '{{path}}: {{survival}}',
  kept: 'Kept PVCs',
  usage: '{{percent}}% used',
  usageOfDisk: 'disk {{percent}}% used',
  outlivesPod: 'outlives the pod',
  data: {
    present: 'Has data',
    'only-copy': 'Only copy',
    empty: 'Empty',
    'started-empty': 'Started empty',
    unknown: 'Data not checked',
  },
  notQueried:
    'Data not checked: the contents of these volumes are not queried.',
  replaced: 'replaced',
  queryFailed: 'query failed',
} as const;
