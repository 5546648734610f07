import { annotatedBy } from '../lib/__testUtils__/annotatedBy';
import { AppInputs, StatefulSetFacts } from '../model';
import { quorumLostInputs } from './__testUtils__/quorumLostInputs';
import { planRepair } from './planRepair';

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

/** Somebody typed what the guard asks for, so many minutes ago. */
function saidPaused(inputs: AppInputs, minutes = 0, who = 'ada'): AppInputs {
  const { statefulSet, now } = inputs;
  const at = new Date(Date.parse(now) - minutes * MINUTE).toISOString();
  const word = annotatedBy(guardIn(inputs).command!, who, at);
  const annotations = { ...statefulSet.annotations, ...word };
  return { ...inputs, statefulSet: { ...statefulSet, annotations } };
}

describe('the word of a person that a tool is paused', () => {
  const argo = madeBy('annotations', {
    [TRACKING]: 'shop:apps/StatefulSet:course/consul',
  });

  it.each([
    ['an Application', argo, 'argocd app set shop --sync-policy none'],
    [
      'an Application in a namespace of its own',
      madeBy('annotations', {
        [TRACKING]: 'team_shop:apps/StatefulSet:course/consul',
      }),
      'argocd app set team/shop --sync-policy none',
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
  ])('is given with the pause of %s', (_what, inputs, pause) => {
    const { outcome, command } = guardIn(inputs);
    expect(outcome).toBe('fail');
    expect(command!.split(' && ')[0]).toBe(pause);
    const said = saidPaused(inputs);
    expect(guardIn(said).sentence).toMatch(/is paused by the word of ada\.$/);
    expect(planRepair(said)!.refusedBy).toBeUndefined();
  });

  it('counts for an hour, also where a clock is ahead', () => {
    const outcomes = [59, 61, -59, -61].map(
      minutes => guardIn(saidPaused(argo, minutes)).outcome,
    );
    expect(outcomes).toEqual(['pass', 'fail', 'pass', 'fail']);
  });

  it('is no word without a name, nor on another source', () => {
    expect(guardIn(saidPaused(argo, 0, '')).outcome).toBe('fail');
    const said = saidPaused(argo);
    const annotations = {
      ...said.statefulSet.annotations,
      [TRACKING]: 'other:apps/StatefulSet:course/consul',
    };
    const statefulSet = { ...said.statefulSet, annotations };
    expect(guardIn({ ...said, statefulSet }).outcome).toBe('fail');
  });
});
