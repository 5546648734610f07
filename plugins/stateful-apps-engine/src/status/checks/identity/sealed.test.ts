import { chartApp, makeUnready } from '../../../__testUtils__/chartApp';
import { assessApp } from '../../assessApp';

function vault(labels: Record<string, string>, isReady = false) {
  const app = chartApp({ replicas: 3, image: 'example/secrets' });
  app.pods[1].labels = { ...app.pods[1].labels, ...labels };
  if (!isReady) makeUnready(app, 1);
  app.pods[1].containers[0].ready = isReady;
  return { ...app, now: new Date(Date.parse(app.now) + 61_000).toISOString() };
}

it.each([
  ['vault-sealed', 'Vault', 'vault'],
  ['openbao-sealed', 'OpenBao', 'bao'],
])('explains an unready pod with the label %s', (label, name, command) => {
  expect(assessApp(vault({ [label]: 'true' }), 0).verdict).toMatchObject({
    state: 'needs-person',
    reason: 'NotReady',
    sentence: `db-1: ${name} is sealed, so the pod is not ready.`,
    next: {
      command: `kubectl -n course exec -it db-1 -c db -- ${command} operator unseal`,
    },
  });
});

it('gives auto-unseal a minute', () => {
  const app = vault({ 'vault-sealed': 'true' });
  app.pods[1].containers[0].startedAt = app.now;
  expect(assessApp(app, 0).verdict.state).toBe('healing');
});

it('does not blame a new pod template', () => {
  const app = vault({ 'vault-sealed': 'true' });
  app.statefulSet.status.updateRevision = app.pods[1].revision = 'db-b';
  expect(assessApp(app, 0).verdict.next?.command).toContain('unseal');
});

it('never suggests initializing an empty server', () => {
  const app = vault({ 'vault-sealed': 'true', 'vault-initialized': 'false' });
  const { verdict } = assessApp(app, 0);
  expect(verdict.next?.sentence).toContain('operator raft join');
  expect(JSON.stringify(verdict)).not.toMatch(/init/i);
});

it.each([
  [{ 'vault-sealed': 'false' }, false],
  [{ 'vault-sealed': 'true' }, true],
])('ignores %j on a pod that is ready: %s', (labels, isReady) => {
  expect(assessApp(vault(labels, isReady), 0).verdict.sentence).not.toContain(
    'sealed',
  );
});
