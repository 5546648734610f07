import { loadFixture } from '../../__fixtures__';
import { underSource } from '../../__testUtils__/underSource';
import {
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  NOT_PRUNED,
} from '../../common';
import { judgeDeletion } from './judgeDeletion';

const NOW = '2026-11-22T10:00:00Z';
const labels = { [LABEL_INSTANCE]: 'web' };
const kept = (kind, more = {}) => ({
  kind,
  metadata: { name: 'a', labels, ...more },
  isKept: true,
});
const CLAIM = kept('PersistentVolumeClaim');
const SECRET = kept('Secret');
const DELETED = { ...CLAIM, isKept: false };
const ONLY_NOT_PRUNED = { 'argocd.argoproj.io/sync-options': 'Prune=false' };
const REMOVE = expect.stringContaining('remove the app web');

function judge(source, state, change = _ => {}) {
  const set = underSource(
    source,
    loadFixture('web-two-identities'),
  ).statefulSet;
  set.labels[LABEL_MANAGED_BY] = MANAGED_BY;
  set.matchLabels = labels;
  change(set);
  return judgeDeletion({ set, now: Date.parse(NOW) }, state);
}

describe('kept PVCs and Secrets', () => {
  it.each([
    [[CLAIM, SECRET], 'persistentvolumeclaim/a secret/a'],
    [[DELETED, SECRET], 'secret/a'],
    [[kept('Secret', { annotations: ONLY_NOT_PRUNED })], 'secret/a'],
  ])('must be protected if Argo CD may track them (%#)', (state, names) => {
    const { refusal, followUp } = judge('argoByLabel', state);
    expect(refusal.next).toContain(`annotate ${names} --overwrite`);
    expect(followUp).toEqual([]);
  });

  it.each([
    ['argoByLabel', kept('Secret', { annotations: NOT_PRUNED })],
    ['argoByLabel', kept('Secret', { labels: { [LABEL_INSTANCE]: 'other' } })],
    ['argoByAnnotation', CLAIM],
    ['argoByOwnLabel', CLAIM],
    ['flux', CLAIM],
    ['operator', CLAIM],
  ])('need nothing if %s cannot prune them (%#)', (source, object) => {
    expect(judge(source, [object])).toEqual({ followUp: [REMOVE] });
  });

  it('get only a warning for a label alone', () => {
    const warning = expect.stringMatching(
      /^Only if Argo CD.*annotate secret\/a/,
    );
    expect(judge('label', [SECRET])).toEqual({ followUp: [warning] });
    expect(judge('helm', [SECRET])).toEqual({ followUp: [warning, REMOVE] });
    expect(judge('label', [DELETED])).toEqual({ followUp: [] });
  });
});

it('deletes a PVC only during a pause, whose confirmation goes with the app', () => {
  const state = [DELETED, SECRET];
  expect(judge('argoByAnnotation', state).refusal.next).toContain(
    '--sync-policy none',
  );
  expect(
    judge('argoByAnnotation', state, set => {
      set.annotations['stateful-apps.io/source-paused'] = `shop@${NOW} by ada`;
    }),
  ).toEqual({
    followUp: [REMOVE, expect.stringMatching(/policy that you noted\.$/)],
  });
});

describe('an app without the labels of this plugin', () => {
  it('is removed only in Argo CD', () => {
    const { refusal, followUp } = judge('argoByLabel', [CLAIM], set => {
      set.labels[LABEL_INSTANCE] = 'prod-web';
    });
    expect([refusal.next, ...followUp]).toEqual([
      'Remove the app in Argo CD’s Application prod-web.',
    ]);
  });

  it.each([
    ['argoByLabel', 'Retain', true],
    ['helm', 'Retain', false],
    ['operator', 'Delete', true],
    ['label', 'Delete', undefined],
  ])(
    'may lose its PVCs under %s with %s: %s',
    (source, whenDeleted, isLost) => {
      const { refusal } = judge(source, [], set => {
        delete set.labels[LABEL_MANAGED_BY];
        set.claimRetention.whenDeleted = whenDeleted;
      });
      expect(refusal?.next.includes('delete its PVCs')).toBe(isLost);
    },
  );
});
