import { KubeObject } from '../types';
import { Cast } from './Look';
import { ROLES } from './Scenario';
import { ClusterStage } from './Stage';

function rank(name: string, first: KubeObject | undefined): number {
  return name === first?.metadata.name ? 0 : 1;
}

/** Assigns the roles to pods before a scenario begins. */
export async function findCast(stage: ClusterStage): Promise<Cast> {
  const pods = await stage.pods();
  const names = pods.map(({ metadata }) => metadata.name).sort();
  const answer = await stage.ask(names[0], '/v1/status/leader');
  const leader = pods.find(
    ({ status }) => `"${status?.podIP}:8300"` === answer?.text,
  );
  if (names.length !== ROLES.length || !leader) {
    throw new Error(
      'The app is not whole: it has no three servers with a leader.',
    );
  }
  const onNode = pods.find(({ spec }) => spec.nodeName === stage.node);
  const others = names
    .filter(name => name !== leader.metadata.name)
    .sort((name, other) => rank(name, onNode) - rank(other, onNode));
  return new Map([
    ['leader', leader.metadata.name],
    ['follower-1', others[0]],
    ['follower-2', others[1]],
  ]);
}
