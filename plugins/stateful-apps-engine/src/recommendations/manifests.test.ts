import { AdviceReason } from '../common';
import { adviceOn } from './__testUtils__/adviceOn';
import { AppObjects } from './__testUtils__/AppObjects';
import { advise } from './advise';

/** The recommendations for common manifests, most severe first. */
const EXPECTED: Record<string, AdviceReason[]> = {
  'course-1': [
    'NoPersistence',
    'NotKeptApart',
    'NoDisruptionBudget',
    'ReadyBeforeVoting',
    'NoBackup',
    'DoesNotLeave',
    'MinQuorumZero',
    'ServiceNotHeadless',
  ],
  'course-2': [
    'NoPersistence',
    'LeaveCutShort',
    'NoDisruptionBudget',
    'ReadyBeforeVoting',
    'NoBackup',
    'MinQuorumZero',
    'ServiceNotHeadless',
  ],
  'course-2020': [
    'NoPersistence',
    'JoinsOtherNamespace',
    'LeaveCutShort',
    'NoDisruptionBudget',
    'ReadyBeforeVoting',
    'NoBackup',
    'MinQuorumZero',
    'ServiceNotHeadless',
  ],
  'course-persistent': [
    'JoinsOtherNamespace',
    'LeaveCutShort',
    'NoDisruptionBudget',
    'ReadyBeforeVoting',
    'NoBackup',
    'MinQuorumZero',
    'ServiceNotHeadless',
  ],
  'course-3': [
    'LeaveCutShort',
    'NoDisruptionBudget',
    'ReadyBeforeVoting',
    'NoBackup',
    'MinQuorumZero',
    'ServiceNotHeadless',
  ],
  kelseyhightower: [
    'LeaveCutShort',
    'NoDisruptionBudget',
    'ReadyBeforeVoting',
    'NoBackup',
  ],
  'consul-k8s': ['ReadyBeforeVoting', 'ManagedBySource'],
  'stable-consul': [
    'NotKeptApart',
    'LeaveCutShort',
    'ReadyBeforeVoting',
    'NoBackup',
  ],
  bitnami: [
    'LeaderProbeKillsSurvivors',
    'NotKeptApart',
    'NoDisruptionBudget',
    'ReadyBeforeVoting',
    'NoBackup',
  ],
  nginx: ['NotKeptApart', 'NoDisruptionBudget'],
};

/** The checks that are skipped for each manifest. */
const NOT_CHECKED: Record<string, AdviceReason[]> = {
  kelseyhightower: ['LeaveCannotWork', 'MinQuorumZero'],
  'consul-k8s': ['DoesNotLeave', 'MinQuorumZero', 'NoBackup'],
  nginx: ['NoBackup'],
  'stable-consul': [
    'BootstrapExpectUnlikeReplicas',
    'LeaveCannotWork',
    'MinQuorumZero',
  ],
  bitnami: ['LeaveCannotWork', 'MinQuorumZero'],
};

function reasons(app: AppObjects): AdviceReason[] {
  return advise(app.inputs()).items.map(({ reason }) => reason);
}

describe.each(Object.keys(EXPECTED))('the manifest %s', name => {
  const app = AppObjects.load(name);
  const { items, notChecked } = advise(app.inputs());

  it('gets exactly these recommendations', () => {
    expect(items.map(({ reason }) => reason)).toEqual(EXPECTED[name]);
  });

  it('lists the skipped checks', () => {
    expect(notChecked.map(({ reason }) => reason)).toEqual(
      NOT_CHECKED[name] ?? [],
    );
  });

  it('has evidence, a risk and a remedy for each recommendation', () => {
    for (const { evidence, sentence, risk, remedy, where } of items) {
      expect(evidence.length).toBeGreaterThan(0);
      for (const text of [sentence, risk, remedy, where]) {
        expect(text).toMatch(/^[\p{Lu}\d\/-].*\.$/u);
        expect(text).not.toMatch(/undefined|NaN|\[object/);
      }
    }
  });

  it('loses each recommendation when its patch is applied, and gains none', () => {
    const before = reasons(app);
    for (const { reason, patch } of items) {
      if (!patch) continue;
      const after = reasons(app.patched(patch));
      expect(after).toEqual(before.filter(each => each !== reason));
    }
  });

  it('loses all patchable recommendations when the patches are applied in sequence', () => {
    let patched = app;
    for (const { reason } of items) {
      const { patch } = adviceOn(patched, reason)!;
      if (patch) patched = patched.patched(patch);
    }
    expect(reasons(patched)).toEqual(
      items.filter(({ patch }) => !patch).map(({ reason }) => reason),
    );
  });
});
