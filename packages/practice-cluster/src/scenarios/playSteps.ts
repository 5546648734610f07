import { drainAll } from './drainAll';
import { followPlan } from './followPlan';
import { typeCommand } from './typeCommand';
import { Cast } from './Look';
import { Role, ScenarioRepair, Step } from './Scenario';
import { ClusterStage, Deed } from './Stage';

/** What steps are played with. @internal */
export interface Play {
  stage: ClusterStage;
  cast: Cast;
  /** On which nodes the servers were in the beginning. */
  nodes: ReadonlyMap<Role, string>;
  /** Waits briefly, then takes an observation. */
  look: () => Promise<void>;
  /** Called with a refusal, or with the output of a script. */
  onTold: (subject: string, text: string) => void;
}

/** Runs the steps in order. @internal */
export async function playSteps(
  steps: readonly Step[],
  { stage, cast, nodes, look, onTold }: Play,
): Promise<void> {
  for (const step of steps) {
    if (step.do === 'watch') {
      const end = stage.now() + step.seconds * 1000;
      while (stage.now() < end) await look();
    } else if (step.do === 'repair') {
      await followPlan(stage, requestOf(step.what, cast), look);
    } else if (step.do === 'drain-all') {
      await drainAll(stage, look);
    } else if (step.do === 'type') {
      const script = `${variablesOf(stage, cast)}\n${step.script}`;
      const output = await typeCommand(stage, script, look);
      if (step.reads) onTold(step.reads, output.trim());
    } else {
      for (const deed of deedsOf(step, cast, nodes)) {
        const refusal = await stage.act(deed);
        if (refusal) onTold('refusal', refusal);
      }
    }
  }
}

function requestOf(what: ScenarioRepair, cast: Cast): string {
  const query = new URLSearchParams({ repair: what.repair });
  if ('of' in what) {
    const [ordinal] = /\d+$/.exec(cast.get(what.of)!) ?? [];
    query.set('ordinal', ordinal!);
  }
  return query.toString();
}

function variablesOf({ namespace }: ClusterStage, cast: Cast): string {
  const names = [...cast].map(
    ([role, pod]) => `${role.replace('-', '')}=${pod}`,
  );
  return [`namespace=${namespace}`, ...names].join('\n');
}

function deedsOf(
  step: Exclude<Step, { do: 'watch' | 'repair' | 'drain-all' | 'type' }>,
  cast: Cast,
  nodes: ReadonlyMap<Role, string>,
): Deed[] {
  const podsOf = (who: readonly Role[]) => who.map(role => cast.get(role)!);
  switch (step.do) {
    case 'delete': {
      const { graceSeconds } = step;
      return [{ kind: 'delete-pods', pods: podsOf(step.who), graceSeconds }];
    }
    case 'force-delete':
      return [{ kind: 'delete-pods', pods: podsOf(step.who), graceSeconds: 0 }];
    case 'delete-claims':
      return [{ kind: 'delete-claims', pods: podsOf(step.who) }];
    case 'kill':
      return podsOf(step.who).map(pod => ({ kind: 'kill-container', pod }));
    case 'halt':
    case 'resume': {
      const signal = step.do === 'halt' ? 'STOP' : 'CONT';
      return podsOf(step.who).map(pod => ({
        kind: 'signal-server',
        pod,
        signal,
      }));
    }
    case 'node':
      return [{ kind: 'node', node: nodes.get(step.of)!, verb: step.verb }];
    case 'drain': {
      const node = nodes.get(step.of)!;
      return [{ kind: 'drain', node, pods: podsOf([step.of]) }];
    }
    case 'storage':
      return [{ kind: 'storage', on: step.on }];
    default:
      return [{ kind: 'patch-set', patch: step.patch }];
  }
}
