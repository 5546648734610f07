import { loadFixture } from '../../__fixtures__';
import { annotatedBy } from '../../lib/__testUtils__/annotatedBy';
import { underSource } from '../../lib/__testUtils__/underSource';
import { missingPause, resumeTasks } from './sourcePause';

const NOW = '2026-11-22T10:00:00Z';

const subjectOf = source => ({
  set: underSource(source, loadFixture('web-two-identities')).statefulSet,
  now: Date.parse(NOW),
});

it.each([
  ['flux', 'fail', 'flux', /resume the sync: `flux resume [^&]+$/],
  ['argoByAnnotation', 'fail', 'argocd', /you noted, and remove .*paused-`/],
  ['argoByLabel', 'unknown', 'kubectl', /you noted, and remove .*paused-`/],
  ['operator', 'fail', 'kubectl', /the operator, and remove .*paused-`/],
])('pauses and resumes %s', (source, expected, program, task) => {
  const subject = subjectOf(source);
  // An operator copies this label from its resource, but no sync removes the confirmation.
  if (source === 'operator')
    subject.set.labels['kustomize.toolkit.fluxcd.io/name'] = 'apps';
  const { outcome, command } = missingPause(subject);
  expect([outcome, /flux|argocd|kubectl/.exec(command)[0]]).toEqual([
    expected,
    program,
  ]);
  Object.assign(subject.set.annotations, annotatedBy(command, 'ada', NOW));
  expect(resumeTasks(subject)).toEqual([expect.stringMatching(task)]);
});

it('names the label if no field manager shows Argo CD', () => {
  const subject = subjectOf('label');
  subject.set.templateLabels = {};
  expect(missingPause(subject).sentence).toMatch(/^The label /);
});
