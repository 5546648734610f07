import {
  buildApp,
  parseConsulInput,
  parseNginxInput,
  setOf,
} from '../../common';
import { fitManifests } from './fitToApp';
import { podSpecOf } from './readOptions';
import { resolveUpdate } from './resolveUpdate';

const OPEN = { tls: false, acls: false };
const ref = { cluster: 'one', namespace: 'course', name: 'app' };
const containerOf = manifests => podSpecOf(setOf(manifests)).containers[0];

/** The StatefulSet that 0.3.0 created for a request. */
function released(request) {
  const set = setOf(buildApp(request));
  const [container] = podSpecOf(set).containers;
  delete container.startupProbe;
  container.args &&= container.args.filter(it => !it.endsWith('.svc'));
  if (request.options.kind === 'nginx') delete podSpecOf(set).affinity;
  return { set };
}

it.each([
  parseConsulInput({ ...ref, ...OPEN }),
  parseConsulInput({ ...ref, ...OPEN, publishNotReadyAddresses: false }),
  parseNginxInput(ref),
])('keeps the pods of a released $options.kind in a rerun', request => {
  const app = released(request);
  expect(setOf(fitManifests(request, app)).spec).toEqual(app.set.spec);
});

it('adds no second PDB to a released nginx', () => {
  const request = parseNginxInput(ref);
  const kinds = app => fitManifests(request, app).objects.map(it => it.kind);
  expect(kinds(released(request))).not.toContain('PodDisruptionBudget');
  expect(kinds({ ...released(request), hasBudget: true })).toContain(
    'PodDisruptionBudget',
  );
});

it.each([true, false])(
  'adopts the probe that can start with publishNotReadyAddresses: %s',
  publishNotReadyAddresses => {
    const request = parseConsulInput({
      ...ref,
      ...OPEN,
      publishNotReadyAddresses,
    });
    const update = settings =>
      containerOf(
        resolveUpdate(
          ref,
          { ...released(request), publishNotReadyAddresses },
          settings,
        ).manifests,
      );
    expect(update({ backupSchedule: '1h' }).startupProbe).toBeUndefined();
    const adopted = update({ readinessProbe: true });
    expect(adopted).toEqual(containerOf(buildApp(request)));
    expect(adopted.startupProbe.exec.command[2].includes('members')).toBe(
      !publishNotReadyAddresses,
    );
  },
);

it('leaves the course preset as it is', () => {
  expect(
    containerOf(
      buildApp(
        parseConsulInput({ ...ref, preset: 'course', readinessProbe: true }),
      ),
    ).startupProbe,
  ).toBeUndefined();
});
