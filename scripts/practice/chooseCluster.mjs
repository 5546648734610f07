import { Problem } from '../lib/Problem.mjs';

const portOf = ({ url }) => Number(new URL(url).port);

/** Selects the running cluster on `port`, or the only running cluster. */
export function chooseCluster(clusters, port) {
  const meant = port
    ? clusters.filter(cluster => portOf(cluster) === port)
    : clusters;
  if (meant.length === 1) return meant[0];
  if (clusters.length === 0) {
    throw new Problem(
      'No practice cluster is running. Start one in another terminal with "npm start" or "npm run practice-cluster".',
    );
  }
  const list = clusters.map(
    cluster => `  --port ${portOf(cluster)}  ${cluster.kubeconfig}`,
  );
  const problem = port
    ? `No practice cluster is running on port ${port}`
    : 'Several practice clusters are running';
  throw new Problem(`${problem}. Select one with --port:\n${list.join('\n')}`);
}
