import { mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { ManualClock } from '../__testUtils__/ManualClock';
import { KubernetesIds } from './KubernetesIds';

const component = (name, origin) => ({
  apiVersion: 'backstage.io/v1alpha1',
  kind: 'Component',
  metadata: {
    name,
    annotations: {
      'backstage.io/kubernetes-id': 'db',
      'backstage.io/managed-by-origin-location': origin,
    },
  },
});

it("lets no component that a created app describes claim another app's label", async () => {
  const entities = [
    component('db', 'file:catalog-info.yaml'),
    component('created', 'stateful-apps:one/sandbox/created'),
  ];
  const ids = new KubernetesIds({
    catalog: catalogServiceMock({ entities }),
    auth: mockServices.auth(),
    clock: new ManualClock(),
    logger: mockServices.logger.mock(),
  });
  await ids.load(['db']);
  expect(
    ids.claimants('db', { cluster: 'one', namespace: 'shop', name: 'db' }),
  ).toMatchObject([{ entityRef: 'component:default/db' }]);
});

it('refreshes expired IDs together, although each is requested alone', async () => {
  const catalog = catalogServiceMock();
  const getEntities = jest.spyOn(catalog, 'getEntities');
  const clock = new ManualClock();
  const ids = new KubernetesIds({
    catalog,
    auth: mockServices.auth(),
    clock,
    logger: mockServices.logger.mock(),
  });
  const all = Array.from({ length: 100 }, (_, at) => `db-${at}`);
  await ids.load(all);
  await clock.advance(30_000);
  getEntities.mockClear();
  for (const id of all) await ids.load([id]);
  expect(getEntities).toHaveBeenCalledTimes(2);
});
