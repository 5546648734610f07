import { mockErrorHandler, mockServices } from '@backstage/backend-test-utils';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { assessApp, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import express from 'express';
import { Knex } from 'knex';
import { createServer } from 'node:http';
import { AddressInfo } from 'node:net';
import { RouteTable } from '../auth/RouteTable';
import { Clock } from '../lib/clock';
import { openDatabase } from '../lib/database/openDatabase';
import { DatabaseRepairBackups } from '../operations/backup/DatabaseRepairBackups';
import { DefaultRepairService } from '../operations/DefaultRepairService';
import { RepairExecutor } from '../operations/execute/RepairExecutor';
import { DatabaseRepairJournal } from '../operations/journal/DatabaseRepairJournal';
import { addRepairRoutes } from '../operations/routes';
import { ViewerTracker } from '../probe/ViewerTracker';
import { AppLookup } from '../status/AppLookup';
import { AppStore } from '../status/AppStore';
import { ClusterDirectory } from '../status/sources';
import { FakeRepairGateway } from './FakeRepairGateway';
import { ManualClock } from './ManualClock';

/**
 * The repair API, without authorization, for an app whose state the test sets.
 */
export async function startRepairs(options: {
  knex: Knex;
  clock?: Clock;
  /** Default: repairs are not executed. */
  executor?: Pick<RepairExecutor, 'wake'>;
}) {
  const {
    knex,
    clock = new ManualClock(quorumLostInputs().now),
    executor = { wake: () => {} },
  } = options;
  const store = new AppStore(clock);
  const app = { inputs: quorumLostInputs() };
  const see = (inputs: AppInputs) => {
    app.inputs = inputs;
    store.put(assessApp(inputs, 1), inputs.statefulSet);
  };
  see(app.inputs);
  const clusters: ClusterDirectory = {
    statuses: () => [],
    problems: () => [],
    status: () => undefined,
    isPending: () => false,
    isLoading: () => false,
    asOf: () => app.inputs.now,
    subscribe: () => () => {},
  };
  const inputs = { inputsOf: () => app.inputs };
  const database = mockServices.database({ knex, migrations: { skip: false } });
  const journal = new DatabaseRepairJournal(await openDatabase(database));
  const backups = new DatabaseRepairBackups({ knex, key: 'a key', clock });
  const repairGateway = new FakeRepairGateway(app.inputs);
  const repairer = new DefaultRepairService({
    apps: new AppLookup({ store, clusters, inputs }),
    clusters,
    facts: { addTo: async known => known },
    viewers: new ViewerTracker(clock),
    journal,
    backups,
    repairGateway,
    executor,
    timeline: { record: async () => {} },
    auth: mockServices.auth(),
    clock,
  });
  const audited: unknown[] = [];
  const routes = new RouteTable({
    httpAuth: mockServices.httpAuth(),
    auditor: {
      createEvent: async ({ meta }) => {
        audited.push(meta);
        return { async success() {}, async fail() {} };
      },
    },
  });
  addRepairRoutes(routes, repairer);
  const server = createServer(
    express().use(routes.router).use(mockErrorHandler()),
  );
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const { cluster, namespace, name } = app.inputs.ref;
  return {
    see,
    audited,
    forbidden: repairGateway.forbidden,
    clock,
    journal,
    backups,
    url: `http://127.0.0.1:${port}/apps/${cluster}/${namespace}/${name}`,
    stop: () => new Promise(resolve => server.close(resolve)),
  };
}
