/** The English text of pod and volume placement. */
export const placesMessages = {
  title: 'Placement',
  description:
    'The nodes that run the pods, and the nodes that their volumes are pinned to.',
  zone: 'Zone',
  node: 'Node',
  identities: 'Replicas',
  nodeNotReady: 'not ready',
  nodeUnknown: 'unreachable',
  pod: 'pod',
  volume: 'volume',
  verdict: {
    kept: 'Spread enforced',
    'by-chance': 'Spread not enforced',
    shared: 'Pods share a node',
  },
  notPlaced: 'Not scheduled: {{names}}.',
} as const;
