import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { createGatewayRouter } from './router';

it.each([
  [true, 1],
  [false, 0],
])(
  "with repair.enabled: %s in the user's file, misses %i repair tokens",
  (enabled, count) => {
    const clusters = [{ name: 'prod', namespaces: ['shop'] }];
    const logger = mockServices.logger.mock();
    createGatewayRouter({
      config: ConfigReader.fromConfigs([
        {
          context: 'app-config.yaml',
          data: { statefulApps: { repair: { enabled } } },
        },
        {
          context: 'app-config.stateful-apps.yaml',
          data: {
            permission: { enabled: true },
            statefulApps: { repair: { enabled: true, clusters } },
          },
        },
      ]),
      logger,
      clusterSupplier: { getClusters: async () => [] },
      authStrategyMap: {},
      auth: mockServices.auth(),
      httpAuth: mockServices.httpAuth(),
      auditor: mockServices.auditor.mock(),
      lifecycle: mockServices.lifecycle.mock(),
    });
    expect(logger.error).toHaveBeenCalledTimes(count);
  },
);
