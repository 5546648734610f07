import {
  existingObjects,
  preflightFacts,
} from '../__testUtils__/preflightFacts';
import { buildApp } from '../buildApp';
import { parseConsulInput, parseNginxInput } from '../input/parse';
import { admissionFindings } from './admissionFindings';
import { rerunFindings } from './rerun';

const ref = { cluster: 'one', namespace: 'course', name: 'app' };
const warning = text =>
  expect.objectContaining({
    level: 'warning',
    sentence: expect.stringContaining(text),
  });

it('warns that a sync reverts a change', () => {
  const request = parseNginxInput(ref);
  const objects = existingObjects(request, set => {
    set.metadata.annotations = {
      'argocd.argoproj.io/tracking-id': 'shop:apps/StatefulSet:course/app',
    };
    set.spec.template.spec.containers[0].image = 'nginx:alpine';
  });
  expect(
    rerunFindings(
      preflightFacts(request, { objects, current: request.options }),
    ),
  ).toContainEqual(warning('Argo CD'));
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

it('only warns of a broken webhook', () => {
  const admission = {
    statefulSet: { outcome: 'admitted' },
    pod: { outcome: 'rejected', message: 'failed calling webhook' },
    labels: {},
    annotations: {},
  };
  expect(
    admissionFindings(preflightFacts(parseNginxInput(ref), { admission })),
  ).toEqual([warning('webhook')]);
});

it('reads a number as a quantity, and text as a count', () => {
  const parse = (servers, cpu) =>
    parseConsulInput({ ...ref, servers, resources: { limits: { cpu } } });
  expect(parse(' 5', 0.5)).toEqual(parse(5, '0.5'));
});
