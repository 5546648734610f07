import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { appView } from '../__testUtils__/appView';
import { t } from '../__testUtils__/englishText';
import { boardModel } from './board/model/board';
import { fleetRow } from './fleet/model';
import { timelineMarkdown } from './timeline/model';
import { headlineModel } from '../model/headlineModel';

function viewOf(replicas: number, verdict: object) {
  const view = appView(replicas);
  return { ...view, verdict: { ...view.verdict, ...verdict } };
}

describe('the label of a status', () => {
  it.each([
    ['healthy', 'pods', 2, 'Pods ready', 'ready'],
    ['healthy', 'pods', 0, 'Stopped', 'ready'],
    ['healthy', 'members', 2, 'Healthy', 'good'],
    ['healing', 'pods', 2, 'Healing', 'busy'],
  ])(
    '%s by its %s, with %i replicas, is %s',
    (state, checked, replicas, word, tone) => {
      const view = viewOf(replicas, {
        state,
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
