import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { appView } from '../__testUtils__/appView';
import { t } from '../__testUtils__/englishText';
import { headlineModel } from '../model/headlineModel';
import { boardModel } from './board/model/board';
import { fleetOrder } from './fleet/FleetList';
import { fleetRow } from './fleet/model';
import { timelineMarkdown } from './history/timeline/model';

function viewOf(replicas: number, verdict: object) {
  const view = appView(replicas);
  return { ...view, verdict: { ...view.verdict, ...verdict } };
}

describe('the label of a status', () => {
  it.each([
    ['healthy', 'Healthy', 'pods', 2, 'Pods ready', 'ready'],
    ['healthy', 'ScaledToZero', 'pods', 0, 'Stopped', 'stopped'],
    ['healthy', 'ScaledToZero', undefined, 0, 'Stopped', 'stopped'],
    ['healthy', 'VolumeFilling', 'pods', 2, 'Filling up', 'warn'],
    ['healthy', 'VolumeFilling', undefined, 2, 'Filling up', 'warn'],
    ['healthy', 'Healthy', 'members', 2, 'Healthy', 'good'],
    ['healing', 'Healing', 'pods', 2, 'Healing', 'busy'],
  ])(
    '%s (%s) by its %s, with %i replicas, is %s',
    (state, reason, checked, replicas, word, tone) => {
      const view = viewOf(replicas, {
        state,
        reason,
        checked,
        sentence: `${word}. More.`,
      });
      expect(headlineModel(view, t)).toMatchObject({
        word,
        tone,
        sentence: 'More.',
      });
      expect(fleetRow(summarizeApp(view), t)).toMatchObject({ word, tone });
    },
  );

  it('sorts Filling up above the healthy apps, and Stopped below them', () => {
    const rows = [
      viewOf(0, { reason: 'ScaledToZero' }),
      viewOf(2, {}),
      viewOf(2, { reason: 'VolumeFilling' }),
      viewOf(2, { state: 'healing' }),
    ].map(summarizeApp);
    expect([...rows].sort(fleetOrder({}))).toEqual(rows.reverse());
  });

  it('is Pods ready for the ready replicas of a failing app that is not queried', () => {
    const view = viewOf(2, { state: 'needs-person', checked: 'pods' });
    view.identities[1].state = 'needs-person';
    expect(boardModel(view, t).identities.map(it => it.word)).toEqual([
      'Pods ready',
      'Action required',
    ]);
  });

  it('is Pods ready in the exported timeline', () => {
    const { ref, asOf } = appView(1);
    const entry = {
      at: asOf,
      lane: 'verdict',
      reason: 'Healing',
      sentence: 'The pod is starting.',
      was: 'healthy',
      state: 'healing',
      evidence: [],
    };
    expect(timelineMarkdown(ref, [entry], t, 'pods')).toContain(
      'Pods ready → Healing',
    );
  });
});
