import { spawnSync } from 'node:child_process';
import { loadFixture } from '../../__fixtures__';
import { annotatedBy } from '../../__testUtils__/annotatedBy';
import { underSource } from '../../__testUtils__/underSource';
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

describe.each(['argoByAnnotation', 'argoByLabel'])('the pause of %s', name => {
  const { sentence, command } = missingPause(subjectOf(name));
  const pause = /confirm that: `(.+?)`/.exec(sentence)?.[1] ?? command;
  const IDLE = 'Unable to terminate operation. No operation is in progress';

  /** Runs the command. A sync ends after two terminations, and `terminate-op` then fails with this error. */
  function run(error, setExitsWith = 0, terminations = 2) {
    const programs = `sleep() { waits=$((waits + 1)); }
kubectl() { [ "$2" = whoami ] || echo "confirmed after $waits waits"; }
argocd() {
  [ "$2" != set ] || return ${setExitsWith}
  [ "$waits" -lt ${terminations} ] || { echo '${error}' >&2; return 20; }
}`;
    return spawnSync('sh', ['-c', `waits=0\n${programs}\n${pause}`], {
      encoding: 'utf8',
    });
  }

  it('is confirmed once the sync has ended', () => {
    expect(run(IDLE).stdout).toContain('confirmed after 2 waits');
    expect(sentence).toContain('aborts a running sync of the whole');
  });

  it('ends without a confirmation if the sync never ends', () => {
    const { status, stdout } = run(IDLE, 0, 1000);
    expect(status).toBe(1);
    expect(stdout).not.toContain('confirmed');
  });

  it('is not confirmed after any other failure', () => {
    const denied = run('permission denied');
    expect(denied).toMatchObject({ status: 1, stderr: 'permission denied\n' });
    expect(denied.stdout + run(IDLE, 20).stdout).not.toContain('confirmed');
  });

  it('starts with a check only if the name is inferred', () => {
    expect(/`argocd app get web`.*`argocd app set/.test(sentence)).toBe(
      name === 'argoByLabel',
    );
  });
});
