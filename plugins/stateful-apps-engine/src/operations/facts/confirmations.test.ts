import { annotatedBy } from '../../__testUtils__/annotatedBy';
import { AppInputs, StatefulSetFacts } from '../../common';
import { quorumLostInputs } from '../__testUtils__/quorumLostInputs';
import { planRepair } from '../plan/planRepair';

const MINUTE = 60_000;
const TRACKING = 'argocd.argoproj.io/tracking-id';

function madeBy(
  on: 'labels' | 'annotations',
  marks: StatefulSetFacts['labels'],
): AppInputs {
  const inputs = quorumLostInputs();
  const { statefulSet } = inputs;
  return {
    ...inputs,
    statefulSet: { ...statefulSet, [on]: { ...statefulSet[on], ...marks } },
  };
}

function guardIn(inputs: AppInputs) {
  const { guards } = planRepair(inputs)!;
  return guards.find(({ guard }) => guard === 'NobodyElseActs')!;
}

/** The precheck's confirmation command was run this many minutes ago. */
function confirmPaused(inputs: AppInputs, minutes = 0, who = 'ada'): AppInputs {
  const { statefulSet, now } = inputs;
  const at = new Date(Date.parse(now) - minutes * MINUTE).toISOString();
  const word = annotatedBy(guardIn(inputs).command!, who, at);
  const annotations = { ...statefulSet.annotations, ...word };
  return { ...inputs, statefulSet: { ...statefulSet, annotations } };
}

describe('a confirmation that GitOps sync is paused', () => {
  const argo = madeBy('annotations', {
    [TRACKING]: 'shop:apps/StatefulSet:course/consul',
  });

  it.each([
    [
      'an Application',
      argo,
      'argocd app set shop --sync-policy none --source-position 1 --validate=false',
    ],
    [
      'an Application in its own namespace',
      madeBy('annotations', {
        [TRACKING]: 'team_shop:apps/StatefulSet:course/consul',
      }),
      'argocd app set team/shop --sync-policy none --source-position 1 --validate=false',
    ],
    [
      'a Kustomization',
      madeBy('labels', {
        'kustomize.toolkit.fluxcd.io/name': 'apps',
        'kustomize.toolkit.fluxcd.io/namespace': 'flux-system',
      }),
      'flux suspend kustomization apps -n flux-system',
    ],
    [
      'a HelmRelease',
      madeBy('labels', { 'helm.toolkit.fluxcd.io/name': 'consul' }),
      'flux suspend helmrelease consul',
    ],
  ])('is part of the command that pauses %s', (_what, inputs, pause) => {
    const { outcome, command } = guardIn(inputs);
    expect(outcome).toBe('fail');
    expect(command!.split(' && ')[0]).toBe(pause);
    const said = confirmPaused(inputs);
    expect(guardIn(said).sentence).toMatch(
      /ada confirmed that .+ is paused\.$/,
    );
    expect(planRepair(said)!.refusedBy).toBeUndefined();
  });

  it('is valid for an hour, even if the clock is ahead', () => {
    const outcomes = [59, 61, -59, -61].map(
      minutes => guardIn(confirmPaused(argo, minutes)).outcome,
    );
    expect(outcomes).toEqual(['pass', 'fail', 'pass', 'fail']);
  });

  it('is invalid without a name, or for another source', () => {
    expect(guardIn(confirmPaused(argo, 0, '')).outcome).toBe('fail');
    const said = confirmPaused(argo);
    const annotations = {
      ...said.statefulSet.annotations,
      [TRACKING]: 'other:apps/StatefulSet:course/consul',
    };
    const statefulSet = { ...said.statefulSet, annotations };
    expect(guardIn({ ...said, statefulSet }).outcome).toBe('fail');
  });
});
