import {
  BackupsView,
  parseConsulInput,
} from '@stateful-apps/backstage-plugin-common';
import { appPath } from '../backend/appPath';
import { CLUSTER } from '../backend/settings';
import { restoredAfterLoss } from '../backups/backupsRestored';
import { ConsulKeys } from '../backups/ConsulKeys';
import { RESOURCES } from '../cluster/compliant';
import { KubectlProxy } from '../cluster/KubectlProxy';
import { Run } from '../Run';
import { eventually } from '../settle';
import { createApp, expectFinding, untilHealthy } from './directCreation';

/** Health, backups and a restore of Consul clusters that have TLS or ACLs and no config entry. */
export async function appSecrets(run: Run, namespace: string): Promise<void> {
  const step = (name: string, test: () => Promise<string | void>) =>
    run.report.check(`app Secrets: ${name}`, test);
  const consul = (name: string, input: object) =>
    parseConsulInput({
      cluster: CLUSTER,
      namespace,
      name,
      resources: RESOURCES,
      ...input,
    });
  const scheduled = { servers: 1, backupSchedule: '1h' };
  const singles = [
    consul('acls-only', { ...scheduled, tls: false }),
    consul('tls-only', { ...scheduled, acls: false }),
  ];
  const check = 'backups';

  await step('the preflight warns of a missing backup role', () =>
    expectFinding(run, singles[0], {
      check,
      level: 'warning',
      text: /backup.yaml/,
    }),
  );
  await run.allowBackingUp(namespace);
  await run.allowRepairing(namespace);
  await Promise.all(
    singles.map(request =>
      step(
        `${request.ref.name} is healthy and backed up on schedule`,
        async () => {
          await expectFinding(run, request, {
            check,
            level: 'pass',
            text: /./,
          });
          await createApp(run, request);
          await untilHealthy(run, request.ref);
          await eventually(
            180_000,
            async () => {
              const path = `${appPath(request.ref)}/backups`;
              const view = (await run.api.get(path)) as BackupsView;
              if (view.items.length === 0)
                throw new Error(JSON.stringify(view));
            },
            2_000,
          );
          await run.kubectl.run([
            '--namespace',
            namespace,
            'delete',
            'statefulset',
            request.ref.name,
          ]);
        },
      ),
    ),
  );

  const request = consul('secured', {
    persistence: { type: 'none' },
  });
  const { ref } = request;
  const isUp = await step('TLS and ACLs are healthy', async () => {
    await createApp(run, request);
    return untilHealthy(run, ref);
  });
  if (!isUp) return;
  const [{ data }] = await run.kubectl.get([
    '--namespace',
    namespace,
    `secret/${ref.name}-acl`,
  ]);
  const proxy = await KubectlProxy.start(run.kubectl);
  try {
    const keys = new ConsulKeys(proxy, ref, atob(data.token));
    await restoredAfterLoss(run, ref, keys, 'app Secrets');
  } finally {
    proxy.stop();
  }
}
