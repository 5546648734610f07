import {
  TimelineEntry,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { AppUnderTest, serversOf } from '../AppUnderTest';
import { appPath } from '../backend/appPath';
import { Backend } from '../backend/startBackend';
import { RepairApiDriver } from '../repair/RepairApiDriver';
import { namespaceOf, refOf, requirePostgres, Run } from '../Run';
import { eventually } from '../settle';
import { calledHealthy } from './calledHealthy';
import { consulWhole } from './consulWhole';

/** Two backends on one PostgreSQL are restarted, with a mistake in their config. */
export async function backendsRestarted(
  run: Run,
  app: AppUnderTest,
): Promise<void> {
  const ref = refOf(run, app);
  const backends: Backend[] = [];
  const timeline = async (): Promise<TimelineEntry[]> =>
    ((await backends[0].api.get(`${appPath(ref)}/timeline`)) as TimelineView)
      .items;
  try {
    await run.report.check(
      `${app.title}: five rolling restarts of two backends add no event`,
      async () => {
        const database = requirePostgres();
        const configs = [{ statefulApps: { history: { retention: 30 } } }];
        await consulWhole(run, app);
        for (const name of ['first', 'second'])
          backends.push(await run.startBackend({ database, name, configs }));
        await calledHealthy(backends[1].api, ref, 120_000);
        const before = await timeline();
        for (let turn = 0; turn < 10; turn++) {
          const backend = backends[turn % 2];
          await backend.restart();
          await calledHealthy(backend.api, ref, 180_000);
        }
        assert.deepEqual(await timeline(), before);
      },
    );
    await run.report.check(
      `${app.title}: a quorum loss while both are down is recorded once`,
      async () => {
        requirePostgres();
        await Promise.all(backends.map(it => it.restart()));
        await run.kubectl.run([
          ...[
            '--namespace',
            namespaceOf(run, app),
            'delete',
            'pod',
            ...serversOf(app).slice(1),
          ],
          ...['--force', '--grace-period=0'],
        ]);
        const losses = async () =>
          (await timeline()).filter(it => it.reason === 'QuorumLost').length;
        await eventually(240_000, async () => assert.ok(await losses()));
        const repairs = new RepairApiDriver(
          { ...run, api: backends[0].api },
          ref,
        );
        await repairs.planned({ repair: 'quorum' });
        assert.equal(await losses(), 1);
        return repairs.done(await repairs.begin({ repair: 'quorum' }));
      },
    );
  } finally {
    await Promise.all(backends.map(it => it.stop()));
  }
}
