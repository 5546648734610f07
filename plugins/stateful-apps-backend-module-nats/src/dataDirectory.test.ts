import { forecast } from '@stateful-apps/engine/forecast';
import { nextHistory } from '@stateful-apps/engine/status';
import { assessApp } from '@stateful-apps/engine/testUtils';
import { appOf, edited, restart } from './__fixtures__/apps';
import current from './__fixtures__/nats-2.15.3.json';
import { PATHS } from './parseNats';

const [alone] = Object.values(current.standalone.servers);
const SETUPS = {
  clustered: current.healthy,
  standalone: { servers: { 0: alone, 1: alone, 2: alone } },
};

const risksOf = inputs => restart(inputs).risks?.map(it => it.code);
const textOf = inputs =>
  JSON.stringify([
    restart(inputs),
    forecast(inputs, { type: 'delete-pods', ordinals: [0] }),
  ]);
const PROMISE = /data on the PVCs is kept|back with (its|their) data/;

describe.each(Object.entries(SETUPS))('a %s server', (_, recording) => {
  const storingIn = (path, more = {}) =>
    appOf(
      edited(recording, it =>
        Object.assign(it[PATHS.streams].body.config, {
          store_dir: path,
          ...more,
        }),
      ),
    );

  it('loses its data in a restart if it writes beside its PVC', () => {
    const inputs = storingIn('/tmp/jetstream');
    expect(assessApp(inputs, 0).identities[0].volumes[0]).toMatchObject({
      mountPath: '/tmp/jetstream',
      survival: 'dies-with-container',
      holdsData: true,
    });
    expect(restart(inputs).risks).toEqual([
      {
        code: 'ContainerDataLost',
        isRequired: true,
        sentence: expect.stringMatching(/tmp.jetstream.*data-volumes=none/),
      },
    ]);
    expect(textOf(inputs)).not.toMatch(PROMISE);
  });

  it('still does while it is silent', () => {
    const { incarnations } = nextHistory({}, storingIn('/tmp/jetstream'));
    const silent = appOf(edited(recording, it => delete it[PATHS.streams]));
    expect(risksOf({ ...silent, incarnations })).toEqual(['ContainerDataLost']);
  });

  it.each([
    [['data'], ['ContainerDataLost']],
    [[], undefined],
  ])('with the data volumes %j has the risks %j', (dataVolumes, risks) => {
    const inputs = storingIn('/tmp/jetstream');
    inputs.statefulSet.workload = { hasReadinessCheck: true, dataVolumes };
    expect(risksOf(inputs)).toEqual(risks);
  });

  it('keeps its data if it writes to its PVC', () => {
    const inputs = storingIn('/consul/data/jetstream');
    expect(risksOf(inputs)).toBeUndefined();
    expect(textOf(inputs)).toMatch(PROMISE);
  });

  it.each([
    ['an unknown directory', storingIn('data/jetstream')],
    ['no file store', storingIn('/tmp/jetstream', { max_storage: 0 })],
  ])('gets neither a risk nor a promise with %s', (__, inputs) => {
    expect(risksOf(inputs)).toBeUndefined();
    expect(textOf(inputs)).not.toMatch(PROMISE);
  });

  it.each(['/consul/data/jetstream', ''])(
    'has no data on the PVC of a sidecar, if it reports %j',
    path => {
      const inputs = storingIn(path);
      const mounts = [
        inputs.statefulSet.templateMounts,
        ...inputs.pods.map(it => it.mounts),
      ];
      for (const mount of mounts.flat()) mount.container = 'reloader';
      const { volumes } = assessApp(inputs, 0).identities[0];
      expect(volumes.find(it => it.claim)?.holdsData).toBeUndefined();
      expect(volumes.find(it => it.source === 'container')?.sentence).toMatch(
        /a container restart loses/i,
      );
      expect(risksOf(inputs)).toEqual(['ContainerDataLost']);
      expect(textOf(inputs)).not.toMatch(PROMISE);
    },
  );
});
