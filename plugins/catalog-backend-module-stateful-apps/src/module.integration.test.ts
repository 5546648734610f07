import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { catalogProcessingExtensionPoint } from '@backstage/plugin-catalog-node';
import { catalogModuleStatefulApps } from './module';

it.each([
  ['stateful-apps', { statefulApps: { schedule: { frequency: 5 } } }],
  ['stateful-apps', { statefulApps: true }],
  ['stateful-apps-templates', { statefulAppsTemplates: { name: 'consul' } }],
])(
  'keeps the provider %s, and so its entities, with %j',
  async (name, providers) => {
    const [addEntityProvider, applyMutation] = [jest.fn(), jest.fn()];
    const logger = mockServices.logger.mock();
    await startTestBackend({
      extensionPoints: [
        [catalogProcessingExtensionPoint, { addEntityProvider }],
      ],
      features: [
        catalogModuleStatefulApps,
        logger.factory,
        mockServices.rootConfig.factory({ data: { catalog: { providers } } }),
      ],
    });
    const [[provider]] = addEntityProvider.mock.calls;
    await provider.connect({ applyMutation });

    expect(provider.getProviderName()).toBe(name);
    expect(applyMutation).not.toHaveBeenCalled();
    expect(logger.error).toHaveBeenCalledWith(
      expect.stringContaining('catalog.providers'),
    );
  },
);
