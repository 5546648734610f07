import { AppInputs, RepairRequest } from '../../common';
import { AssessContext } from '../context';
import { ConsulFinding } from './assessConsul';
import { outsideJoins } from './joinTargets';

/** Identifies a revision's pod template, whichever number of servers it waits for. */
export function templateWithoutCount(
  { controllerRevisions }: AppInputs,
  revision: string | undefined,
): number | undefined {
  return controllerRevisions.find(it => it.name === revision)?.hashWithoutCount;
}

/** Whether a patch of the pod template can set `bootstrap-expect`, and changes nothing else for new pods. */
export function canCorrectExpect({ set, inputs }: AssessContext): boolean {
  return (
    /(^|=)\d+$/.test(set.app.consul?.bootstrapExpect?.value ?? '') &&
    // With 1, each empty server has already elected itself.
    set.app.bootstrapExpect !== 1 &&
    set.partition === 0 &&
    !set.unknownStrategy &&
    templateWithoutCount(inputs, set.status.updateRevision) !== undefined
  );
}

/** What makes empty servers form a cluster, if they wait for more servers than will start. */
export function formingAdvice(
  context: AssessContext,
  { views }: ConsulFinding,
): { sentence: string; requests: RepairRequest[] } | undefined {
  const { replicas, app } = context.set;
  const expected = Math.max(
    app.bootstrapExpect ?? 0,
    ...views.map(it => it.probe.config?.bootstrapExpect ?? 0),
  );
  if (expected <= replicas) return undefined;
  const canCorrect =
    canCorrectExpect(context) && outsideJoins(context).length === 0;
  const fix = canCorrect
    ? `Form a new cluster, which sets it to ${replicas}.`
    : `Unless more join from elsewhere, set it to ${replicas} in the app's source, and delete the empty pods.`;
  return {
    sentence: `No new cluster forms while bootstrap-expect is ${expected} and only ${replicas} servers start. ${fix} Do not scale up: leftover PVCs have outdated data.`,
    requests: canCorrect ? [{ repair: 'form-cluster' }] : [],
  };
}
