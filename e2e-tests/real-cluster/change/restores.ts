import {
  AdviceView,
  BackupsView,
  RecoveryCheckView,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { appPath } from '../backend/appPath';
import { RESOURCES } from '../cluster/compliant';
import { untilHealthy } from '../create/directCreation';
import { documentedCommands } from '../documented';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

export const IN_SCRATCH =
  'folder=$(mktemp -d); trap \'rm -r "$folder"\' EXIT; cd "$folder"';

async function backUp(app: ChangedApp): Promise<void> {
  await app.sh(0, 'consul kv put kept yes');
  await app.post('backups?wait=true', {});
}

/** The restore that the page offers after a loss. */
export function offeredRestore({
  run,
  ref,
}: ChangedApp): Promise<RepairRequest> {
  return eventually(
    300_000,
    async () => {
      const { reason, sentence } = (await run.api.app(ref)).verdict;
      assert.equal(reason, 'RecreatedEmpty', sentence);
      const api = await run.api.forGuest();
      const { recovery } = (await api.get(
        `${appPath(ref)}/backups`,
      )) as BackupsView;
      assert(recovery?.backupId);
      return { repair: 'restore', backup: recovery.backupId };
    },
    3_000,
  );
}

/** The data outgrows the PVC template, and then all PVCs are lost. */
export async function outgrownAndLost(app: ChangedApp): Promise<void> {
  const expand = () => app.operate({ repair: 'expand-volumes', size: '256Mi' });
  // The kubelet measures a volume up to two minutes late.
  const untilCheck = (outcome: string, words = '') =>
    eventually(
      300_000,
      async () => {
        const { check } = await app.post<RecoveryCheckView>(
          'recovery-check',
          {},
        );
        const found = check?.scenarios.find(it => it.scenario === 'all-lost');
        const text = JSON.stringify(found);
        assert(found?.outcome === outcome && text.includes(words), text);
        return found.notChecked[0];
      },
      10_000,
    );
  await app.step('the recovery check names the small template', async () => {
    const { storageClass } = app.run.storage;
    await app.create(
      app.consul({
        persistence: { type: 'claim', storageClass, size: '32Mi' },
        resources: { ...RESOURCES, limits: { memory: '512Mi' } },
      }),
    );
    await expand();
    await app.sh(
      0,
      'for i in $(seq 70); do head -c 500000 /dev/urandom | curl -sf -XPUT --data-binary @- localhost:8500/v1/kv/fill/$i; done',
    );
    await backUp(app);
    return untilCheck('not-checked', 'VolumeSizeDrift');
  });
  await app.step(
    'a restore is refused, and works after an expansion',
    async () => {
      await app.kubectl('delete', 'pvc', '--all', '--wait=false');
      await app.kubectl('delete', 'pods', '-l=app=app', '--now');
      const restore = await offeredRestore(app);
      const why = await app.refused(restore, 'CanRestore', 'Expand the volume');
      await expand();
      await app.operate(restore);
      assert.equal(await app.sh(2, 'consul kv get kept'), 'yes');
      assert.equal(await app.sh(1, 'consul kv get -keys fill/ | wc -l'), '70');
      return why;
    },
  );
  await app.step('the check passes after the recommendation', async () => {
    await untilHealthy(app.run, app.ref);
    // The recommendation orphans the pods.
    await app.rules({ owners: 'off' });
    const { items } = (await app.run.api.get(
      `${appPath(app.ref)}/advice`,
    )) as AdviceView;
    const { patch, commands } =
      items.find(it => it.reason === 'VolumeSizeDrift') ?? {};
    assert(patch && commands);
    await app.run.kubectl.script(
      [
        IN_SCRATCH,
        `cat > advice.yaml <<'END'\n${patch.yaml}\nEND`,
        ...commands,
      ].join('\n'),
      300_000,
    );
    // The recreated StatefulSet has no backup of its own, and the check asks for one.
    await untilCheck('not-checked', 'Take one.');
    await backUp(app);
    await untilCheck('passed');
    assert.equal(await app.sh(0, 'consul kv get kept'), 'yes');
  });
}

/** The only server cannot open its Raft log. */
export async function unreadableAndRestored(app: ChangedApp): Promise<void> {
  const heading = 'If a server cannot read its data';
  const anchor = '#if-a-server-cannot-read-its-data';
  await app.step('the status and the refusal name the way out', async () => {
    await app.create(
      app.consul({ servers: 1, persistence: { type: 'claim' } }),
    );
    await backUp(app);
    // The exec can end with the container, so the status confirms the damage.
    await app
      .sh(
        0,
        'pid=$(pidof consul); kill -STOP $pid; dd if=/dev/urandom of=/consul/data/raft/raft.db bs=4096 count=4 conv=notrunc; kill -9 $pid',
      )
      .catch(() => {});
    await eventually(
      180_000,
      async () => {
        const { sentence, next } = (await app.run.api.app(app.ref)).verdict;
        assert(next?.sentence.includes(anchor), sentence);
        assert.doesNotMatch(sentence, /can return/);
      },
      3_000,
    );
    const api = await app.run.api.forGuest();
    const { items } = (await api.get(
      `${appPath(app.ref)}/backups`,
    )) as BackupsView;
    return app.refused(
      { repair: 'restore', backup: items[0].id },
      'Applies',
      anchor,
    );
  });
  await app.step("the manual's commands lead to the backup", async () => {
    // The manual's pod has no labels, probes or owner.
    await app.rules({ 'pod-label': 'off', probes: 'off', owners: 'off' });
    const commands = await documentedCommands(
      app.run.checkout,
      'backup-restore.md',
      heading,
    );
    const script = commands
      .replace('<namespace>', app.ref.namespace)
      .replace('<pod>', 'app-0')
      .replace('<pvc>', 'data-app-0');
    await app.run.kubectl.script([IN_SCRATCH, script].join('\n'), 300_000);
    await app.operate(await offeredRestore(app));
    await untilHealthy(app.run, app.ref);
    assert.equal(await app.sh(0, 'consul kv get kept'), 'yes');
  });
}
