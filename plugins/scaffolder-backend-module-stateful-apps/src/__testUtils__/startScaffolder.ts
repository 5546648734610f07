import {
  createBackendPlugin,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import scaffolderPlugin from '@backstage/plugin-scaffolder-backend';
import { scaffolderServiceRef } from '@backstage/plugin-scaffolder-node';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
// eslint-disable-next-line @backstage/no-relative-monorepo-imports -- The catalog module does not export its provider.
import { StatefulAppsEntityProvider } from '../../../catalog-backend-module-stateful-apps/src/StatefulAppsEntityProvider';
import { scaffolderModuleStatefulApps } from '../module';
import { ROOT } from './findExamples';
import { startRealApps } from './startRealApps';

const guest = { credentials: mockCredentials.user('user:default/guest') };

const readEntities = file =>
  parseAllDocuments(readFileSync(join(ROOT, 'examples', file), 'utf8')).map(
    document => document.toJS(),
  );

/** What the catalog adds to an entity. */
const processed = ({ metadata, ...entity }) => ({
  ...entity,
  metadata: { namespace: 'default', ...metadata },
  relations: [entity.spec.owner ?? []].flat().map(owner => ({
    type: 'ownedBy',
    targetRef: owner.includes(':') ? owner : `group:default/${owner}`,
  })),
});

/**
 * Starts Backstage's scaffolder with this module and the real backend. The
 * catalog has the example app's entities, the provided ones and one template.
 */
export async function startScaffolder(cluster, { spec, config }) {
  const listed = [
    ...readEntities('org.yaml'),
    ...readEntities('entities.yaml'),
    {
      apiVersion: 'scaffolder.backstage.io/v1beta3',
      kind: 'Template',
      metadata: { name: 'example' },
      spec,
    },
  ];
  let provided = [];
  const catalog = new Proxy(catalogServiceMock(), {
    get: (_, method) => {
      const current = catalogServiceMock({
        entities: [...listed, ...provided].map(processed),
      });
      return current[method]?.bind(current);
    },
  });
  let scaffolder;
  const { apps, stop } = await startRealApps(cluster, {
    access: { adminGroups: ['user:default/guest'] },
    create: config,
    useAppSecrets: true,
    configure: it => ({ ...it, app: { baseUrl: 'http://localhost:3000' } }),
    catalog: createServiceFactory({
      service: catalogServiceRef,
      deps: {},
      factory: () => catalog,
    }),
    features: [
      scaffolderPlugin,
      scaffolderModuleStatefulApps,
      createBackendPlugin({
        pluginId: 'browser',
        register: env =>
          env.registerInit({
            deps: { service: scaffolderServiceRef },
            init: async ({ service }) => void (scaffolder = service),
          }),
      }),
    ],
  });
  let refreshCatalog;
  await new StatefulAppsEntityProvider({
    apps,
    catalog,
    auth: mockServices.auth({ pluginId: 'catalog' }),
    logger: mockServices.logger.mock(),
    runner: { run: async ({ fn }) => void (refreshCatalog = fn) },
  }).connect({
    applyMutation: async ({ entities, added = entities }) => {
      provided = added.map(it => it.entity);
    },
  });

  /** Runs the template as the guest, and returns its log. `onLog` gets each message. */
  async function run(values, onLog) {
    const templateRef = 'template:default/example';
    const { taskId } = await scaffolder.scaffold(
      { templateRef, values },
      guest,
    );
    let log = '';
    for (let after; ;) {
      await refreshCatalog();
      const events = await scaffolder.getLogs({ taskId, after }, guest);
      for (const { id, type, body } of events) {
        after = id;
        log += `${body.message}\n`;
        if (body.error) throw new Error(log);
        if (type === 'completion') return log;
        await onLog(body.message);
      }
    }
  }

  return { apps, catalog, guest, refreshCatalog, run, stop };
}
