/** The English text of the condensed board. */
export const overviewMessages = {
  all: 'All {{total}} replicas',
  volume: '{{path}}: {{survival}}',
  kept: 'Kept PVCs',
  usage: '{{percent}}% used',
  usageOfDisk: 'shared disk {{percent}}% used',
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
  failedClients_one:
    '{{count}} of {{total}} client agents has failed. The Raft sub-tab lists it.',
  failedClients_other:
    '{{count}} of {{total}} client agents have failed. The Raft sub-tab lists them.',
} as const;
