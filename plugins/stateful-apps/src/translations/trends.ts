/** The English text of the trend charts and the range control. */
export const trendsMessages = {
  loading: 'Loading the history',
  failed: 'The history could not be loaded: {{message}}',
  stale:
    'The history could not be refreshed, so it is shown as of {{time}}: {{message}}',
  range: { label: 'Time range', '1h': '1 h', '24h': '24 h', '7d': '7 d' },
  now: 'now',
  noData: 'No data',
  keys: 'Use the left and right arrow keys to read the values.',
  highest: 'The {{shown}} highest of {{total}} are shown.',
  raft: {
    title: 'Raft trends',
    description:
      'Each point is the highest value in its interval. Shaded periods have no data.',
    lag: 'Replication lag',
    lagUnit: 'Log entries behind the leader',
    lagEmpty:
      'No samples in this range. Lag requires a leader and, with ACLs, the operator:read permission.',
    rate: 'Write rate',
    rateUnit: 'Log entries committed per second',
    rateEmpty:
      'No samples in this range. The rate requires two probes of a leader, which takes up to two minutes.',
  },
  volumes: {
    title: 'Volume trends',
    description: 'Usage is sampled every minute. Shaded periods have no data.',
    usage: 'Volume usage',
    usageUnit: 'Space used',
    empty: 'No samples in this range.',
  },
} as const;
