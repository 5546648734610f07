import {
  ANNOTATION_SOURCE_PAUSED,
  buildApp,
  parseConsulInput,
  parseNginxInput,
} from '../../common';
import {
  existingObjects,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
import { admissionFindings } from './admissionFindings';
import { rerunFindings } from './rerun';

const ref = { cluster: 'one', namespace: 'course', name: 'app' };
const warning = text =>
  expect.objectContaining({
    level: 'warning',
    sentence: expect.stringContaining(text),
  });

it('refuses a change that a sync would revert, unless the sync is paused', () => {
  const request = parseNginxInput(ref);
  const objects = pause =>
    existingObjects(request, set => {
      set.metadata.annotations = {
        'argocd.argoproj.io/tracking-id': 'shop:apps/StatefulSet:course/app',
        [ANNOTATION_SOURCE_PAUSED]: pause,
      };
      set.spec.template.spec.containers[0].image = 'nginx:alpine';
    });
  const now = '2026-01-01T12:00:00Z';
  const findings = pause =>
    rerunFindings(
      preflightFacts(request, {
        objects: objects(pause),
        current: request.options,
        observed: { now },
      }),
    );
  expect(findings('')).toMatchObject([
    { level: 'refusal', sentence: expect.stringContaining('Argo CD') },
  ]);
  expect(findings(`shop@${now} by anna`)).toEqual([warning('Argo CD')]);
});

it('names the kept PVCs that a new app would not use', () => {
  const request = parseNginxInput({ ...ref, volume: { type: 'emptyDir' } });
  const items = [
    {
      name: 'html-app-0',
      labels: buildApp(request).objects[0].metadata.labels,
    },
  ];
  expect(
    rerunFindings(preflightFacts(request, { claims: { known: true, items } })),
  ).toEqual([warning('html-app-0')]);
});

it('refuses to replace pods under a broken webhook, and only warns a new app', () => {
  const admission = {
    statefulSet: { outcome: 'admitted' },
    pod: { outcome: 'rejected', message: 'failed calling webhook' },
    labels: {},
    annotations: {},
  };
  expect(
    admissionFindings(preflightFacts(parseNginxInput(ref), { admission })),
  ).toEqual([warning('webhook')]);
  const before = parseNginxInput(ref);
  const levels = input =>
    admissionFindings(
      preflightFacts(parseNginxInput({ ...ref, ...input }), {
        admission,
        objects: existingObjects(before),
        current: before.options,
      }),
    ).map(it => it.level);
  expect(levels({ image: 'nginx:alpine' })).toEqual(['refusal']);
  expect(levels({})).toEqual(['warning']);
});

it('reads a number as a quantity, and text as a count', () => {
  const parse = (servers, cpu) =>
    parseConsulInput({ ...ref, servers, resources: { limits: { cpu } } });
  expect(parse(' 5', 0.5)).toEqual(parse(5, '0.5'));
});
