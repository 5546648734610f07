import {
  buildApp,
  buildSecret,
  NOT_PRUNED,
  parseConsulInput,
  secretCommand,
} from '../common';
import {
  existingObjects,
  preflightFacts,
} from './__testUtils__/preflightFacts';
import { namesFindings } from './preflight/names';

const input = {
  cluster: 'one',
  namespace: 'course',
  name: 'app',
  tls: true,
  acls: true,
};
const request = parseConsulInput(input);

function fixFor(change, wanted = request) {
  const set = existingObjects(request).find(
    it => it.object.kind === 'StatefulSet',
  );
  set.found.metadata.managedFields = [{ manager: 'argocd-controller' }];
  change(set);
  return namesFindings(preflightFacts(wanted, { objects: [set] }))[0].next;
}

it.each(buildApp(request).secrets)(
  'protects Secret $name from pruning',
  need => {
    expect(buildSecret(need, {}).metadata.annotations).toMatchObject(
      NOT_PRUNED,
    );
    for (const entry of Object.entries(NOT_PRUNED))
      expect(secretCommand(need)).toContain(entry.join('='));
  },
);

it.each([
  ['conflict with "argocd-controller" using v1: .data.a', 'in Argo CD'],
  ['conflict with "any-applier": .data.a', 'in Argo CD'],
  [
    'conflicts with "ada" using v1:\n- .data.a\nconflicts with "argocd-controller" using v1:\n- .data.b',
    'in Argo CD',
  ],
  ['conflict with "kubectl-edit" using v1: .data.a', 'Revert the other change'],
])('explains %j', (message, fix) => {
  const tried = { refused: 'conflict', message };
  expect(fixFor(set => Object.assign(set, { tried }))).toContain(fix);
});

it('does not say to remove an object that Argo CD has relabelled', () => {
  const labels = { 'app.kubernetes.io/instance': 'prod-app' };
  expect(
    fixFor(set => Object.assign(set.found.metadata, { labels })),
  ).toContain('in Argo CD');
});

it('protects the PVCs before the app is recreated', () => {
  expect(
    fixFor(() => {}, parseConsulInput({ ...input, tls: false })),
  ).toContain('annotate pvc -l app=app');
});
