import { resolve } from 'node:path';
import { TemplateProvider } from './TemplateProvider';

const ROOT = resolve(__dirname, '../../..');

it.each(['.', 'packages/backend'])(
  'finds the templates from %s, and gives them an owner',
  async folder => {
    const [logger, connection] = [
      { warn: jest.fn() },
      { applyMutation: jest.fn() },
    ];
    await new TemplateProvider({
      names: ['deleted', 'consul-cluster'],
      owner: 'group:default/platform',
      cwd: resolve(ROOT, folder),
      logger,
    }).connect(connection);
    expect(connection.applyMutation.mock.calls[0][0].entities).toMatchObject([
      {
        entity: {
          metadata: {
            annotations: {
              'backstage.io/managed-by-location': `file:${ROOT}/templates/consul-cluster/template.yaml`,
            },
          },
          spec: { owner: 'group:default/platform' },
        },
      },
    ]);
    expect(logger.warn).toHaveBeenCalledWith(
      expect.stringContaining('templates/deleted'),
    );
  },
);
