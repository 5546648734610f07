import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { ANNOTATION_CREATED_BY } from '@stateful-apps/backstage-plugin-common';
import { planRepair } from '@stateful-apps/engine/operations';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { CreatedApps } from '../../create/CreatedApps';
import { readRepairSettings } from '../../lib/repairSettings';
import { AuthorizedRepairService } from '../AuthorizedRepairService';
import { readChange } from '../facts/changeFacts';
import { loadFacts } from '../facts/loadFacts';

const update = { repair: 'update', settings: {} };
const upgrade = (image: string) => ({ repair: 'upgrade', image });

it.each([
  [upgrade('docker.io/hashicorp/consul:2.0'), [], false, true],
  [upgrade('2.0'), [], false, true],
  [{ repair: 'renew-certificate' }, [], false, true],
  [upgrade('other/consul:2.0'), ['create'], false, false],
  [upgrade('other/consul:2.0'), ['create', 'delete'], false, true],
  [update, ['delete'], true, false],
  [update, ['create'], false, false],
  [update, ['create'], true, true],
])(
  '%j with %j, as its creator: %s',
  async (request, granted, isCreator, isAllowed) => {
    const inputs = loadFixture('consul-persistent-healthy');
    const { ref, statefulSet } = inputs;
    statefulSet.annotations = {
      [ANNOTATION_CREATED_BY]: isCreator
        ? 'user:default/ada'
        : 'user:default/bob',
    };
    const may = ({ name }) =>
      ['read', 'execute', ...granted].some(it => name.endsWith(it));
    const start = jest.fn(async () => ({ request, steps: [] }));
    const service = new AuthorizedRepairService({
      inner: { start },
      settings: readRepairSettings(
        mockServices.rootConfig({
          data: {
            permission: { enabled: true },
            statefulApps: {
              repair: {
                enabled: true,
                backupKey: 'a key of at least 32 characters, and more',
                clusters: [{ name: ref.cluster, namespaces: [ref.namespace] }],
              },
            },
          },
        }),
        { isDatabaseTemporary: false },
      ),
      auth: mockServices.auth(),
      inputs: { inputsOf: () => inputs },
      authorizer: {
        matcher: async it => () => may(it),
        refusalOf: async it => (may(it) ? undefined : 'Denied.'),
      },
    });
    const answer = await service
      .start(
        ref,
        { request },
        { credentials: mockCredentials.user('user:default/ada') },
      )
      .then(
        () => 'started',
        error => error.message,
      );
    expect(answer).toMatch(
      isAllowed ? 'started' : 'requires stateful-apps.app.create',
    );
    expect(start).toHaveBeenCalledTimes(Number(isAllowed));
  },
);

it.each([
  ['hashicorp/consul:2.0', undefined],
  ['hashicorp/consul:2.1', 'Applies'],
  ['2.0', undefined],
  ['2.1', 'Applies'],
])(
  'applies allowedImages to an upgrade to %s, also while creation is disabled',
  async (image, refusedBy) => {
    const config = mockServices.rootConfig({
      data: {
        statefulApps: { create: { allowedImages: ['hashicorp/consul:2.0*'] } },
      },
    });
    const apps = new CreatedApps({ config });
    const source = loadFacts({ change: (...it) => readChange(apps, ...it) });
    const request = upgrade(image);
    const inputs = await source.addTo(
      loadFixture('consul-persistent-healthy'),
      request,
    );
    expect(planRepair(inputs, request).refusedBy).toBe(refusedBy);
  },
);
