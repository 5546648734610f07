import { RepairAction } from '@stateful-apps/backstage-plugin-common';
import { RestoreFacts } from '@stateful-apps/backstage-plugin-node';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import {
  rebuildFrom,
  recoverInPlace,
  RESCUE_POD,
} from '../../__testUtils__/repairPlans';
import { buildSnapshot, streamOf } from '../../__testUtils__/snapshots';
import { checkRestorePath } from '../actions/restorePath';
import { writeKeys } from '../actions/writeKeys';

const inputs = quorumLostInputs();
const REBUILD = rebuildFrom(inputs);

jest.setTimeout(60_000);

const printing = (value: unknown) => ({
  exitCode: 0,
  stdout: JSON.stringify(value),
  stderr: '',
});

describe('a rebuild', () => {
  let rig: RepairHarness;

  beforeEach(async () => {
    rig = await RepairHarness.open(inputs);
  });
  afterEach(() => rig.close());

  const play = async (actions: RepairAction[]) => {
    rig.start();
    return rig.ended(await rig.approve(actions));
  };
  const whyNothingIsDeleted = async () => {
    const { why } = await play(REBUILD);
    expect(rig.gateway.changes.join()).not.toMatch(/delete pods|patch/);
    return why;
  };
  const answerFacts = (of: (pod: string) => RestoreFacts) => {
    rig.gateway.answer = (command, pod) =>
      command === 'read-restore-facts' ? printing(of(pod)) : undefined;
  };
  const rescueSpec = () =>
    rig.gateway.objects.get(`pods ${inputs.ref.namespace}/${RESCUE_POD}`).spec;

  it('deletes nothing if the snapshot ends before the log of the survivor', async () => {
    rig.gateway.index = 2;
    expect(await whyNothingIsDeleted()).toMatch(
      /^The snapshot ends at Raft index 2, but consul-0 has entries up to \d+/,
    );
  });

  it('deletes nothing if the route of the restore fails', async () => {
    rig.gateway.answer = command =>
      command === 'read-restore-facts'
        ? { exitCode: 1, stdout: '', stderr: 'connection refused' }
        : undefined;
    expect(await whyNothingIsDeleted()).toMatch(
      /cannot be restored through consul-0. connection refused/,
    );
  });

  it('deletes nothing if the data does not fit in the memory of new servers', async () => {
    const snapshot = await buildSnapshot([], { Index: 1_000_000 });
    const save = rig.gateway.save.bind(rig.gateway);
    rig.gateway.save = (target, content) =>
      content === 'snapshot' ? streamOf(snapshot) : save(target, content);
    rig.gateway.answer = command =>
      command === 'read-memory'
        ? printing({ limitBytes: 2 ** 25, usedBytes: 2 ** 25 })
        : undefined;
    expect(await whyNothingIsDeleted()).toContain(
      'but consul-1 uses 32 of 32 MiB',
    );
  });

  it('deletes nothing if any server lacks temp space', async () => {
    answerFacts(pod => ({ tempFreeBytes: pod === 'consul-2' ? 1 : 2 ** 30 }));
    expect(await whyNothingIsDeleted()).toMatch(/temp directory of consul-2/);
  });

  it('deletes nothing if the data does not fit on the disk of a new server', async () => {
    const snapshot = await buildSnapshot([], { Index: 1_000_000 });
    const save = rig.gateway.save.bind(rig.gateway);
    rig.gateway.save = (target, content) =>
      content === 'snapshot' ? streamOf(snapshot) : save(target, content);
    rig.gateway.answer = (command, pod) =>
      command === 'read-disk' && pod === 'consul-2'
        ? { exitCode: 0, stdout: '/dev/sda 64 64 0 100% /data', stderr: '' }
        : undefined;
    expect(await whyNothingIsDeleted()).toMatch(/data directory of consul-2/);
  });

  it.each<[string, object, object]>([
    ['came from acl bootstrap', { isInitial: false }, {}],
    ['is configured no more', { isInitial: true, isConfigured: false }, {}],
    ['is unknown to new pods', { isConfigured: true }, { isConfigured: false }],
  ])('deletes nothing if the snapshotToken %s', async (_, old, fresh) => {
    answerFacts(pod => ({
      token: { setting: 'the app', ...(pod === 'consul-0' ? old : fresh) },
    }));
    expect(await whyNothingIsDeleted()).toMatch(
      /^snapshotToken of the app is not the servers' acl.tokens.initial_management/,
    );
  });

  it('accepts a token that only the new pods have as initial_management', async () => {
    answerFacts(pod => ({
      token: { setting: 'the app', isConfigured: pod !== 'consul-0' },
    }));
    expect((await play(REBUILD)).state).toBe('done');
  });

  it('gives the rescue server a temp directory, and an address that needs no pod IP', async () => {
    await play(REBUILD.slice(0, 2));
    expect(rescueSpec().containers[0].volumeMounts).toContainEqual({
      name: 'tmp',
      mountPath: '/tmp',
    });
    expect(rig.gateway.servers.get(RESCUE_POD)!.staged).toMatchObject([
      { address: '127.0.0.1:8300' },
    ]);
  });

  it('copies the license of Consul Enterprise before the rescue server starts', async () => {
    const image = 'hashicorp/consul-enterprise:1.19-ent';
    await play([REBUILD[0], { ...REBUILD[1], image } as RepairAction]);
    expect(rig.gateway.changes.slice(1, 4)).toEqual([
      `load-data ${RESCUE_POD}`,
      `load-license ${RESCUE_POD}`,
      `stage-peers ${RESCUE_POD}`,
    ]);
  });

  it('starts the rescue server with the log store and license of the copy (constructed data)', async () => {
    await play(REBUILD.slice(0, 2));
    const [, , script] = rescueSpec().containers[0].command;
    const startOn = (...files: string[]) => {
      const data = mkdtempSync(join(tmpdir(), 'rescue-'));
      const text = '#!/bin/sh\necho "$CONSUL_LICENSE_PATH $*"';
      for (const file of ['consul', 'raft/peers.json', ...files]) {
        mkdirSync(dirname(join(data, file)), { recursive: true });
        writeFileSync(join(data, file), text, { mode: 0o755 });
      }
      const env = { PATH: `${data}:${process.env.PATH}` } as never;
      const args = ['-c', script, 'sh', data, 'consul-0', 'dc1'];
      const { stdout } = spawnSync('/bin/sh', args, { env });
      rmSync(data, { recursive: true });
      return `${stdout}`;
    };
    expect(startOn('raft/wal/1.wal')).toContain('backend = "wal"');
    expect(startOn('raft/wal/1.wal', 'raft/raft.db')).not.toContain('"wal"');
    expect(startOn()).toContain('peering { enabled = false }');
    expect(startOn('consul.hclic')).toMatch(/^\S+consul.hclic agent/);
  });

  it('counts no client agent whose catalog entry only came back with the snapshot', async () => {
    let reads = 0;
    rig.gateway.answer = command =>
      command === 'read-agents'
        ? printing([
            { name: 'shop', isAlive: true, heartbeat: `${reads++}` },
            { name: 'cart', isAlive: true, heartbeat: 'restored' },
          ])
        : undefined;
    const agents = ['shop', 'cart'].map(name => ({
      name,
      address: '10.0.0.7:8301',
    }));
    const { steps } = await play([
      { type: 'reconnect-clients', pod: 'consul-0', agents },
    ]);
    expect(steps[0].outcome).toBe('unfinished');
    expect(steps[0].notes.at(-1)!.text).toMatch(
      /^Client agents reconnected: 1 of 2. No contact with a server: cart./,
    );
  });

  it('stages no peers.json in place if Consul could not be restarted', async () => {
    rig.gateway.answer = command =>
      command === 'read-pid'
        ? { exitCode: 1, stdout: '', stderr: 'No process named consul' }
        : undefined;
    const { why } = await play(recoverInPlace(inputs).actions);
    expect(why).toContain('No process named consul');
    expect(rig.gateway.changes).toEqual([]);
  });
});

describe('the shared restore path', () => {
  const target = { pod: 'consul-0' } as never;

  it('accepts a token that the snapshot contains', async () => {
    const token = { setting: 'it', accessorId: 'a', isConfigured: false };
    const gateway = { run: async () => printing({ token }) };
    const check = (held: string) =>
      checkRestorePath({ gateway }, target, {
        snapshotHasToken: id => id === held,
      });
    await expect(check('a')).resolves.toBeUndefined();
    await expect(check('b')).rejects.toThrow(/initial_management/);
  });

  it('writes keys in batches that Consul accepts', async () => {
    const run = jest.fn().mockResolvedValue(printing(''));
    const keys = [...Array(70).fill(4), 700_000, 300_000, 300_000].map(
      (size, at) => ({ key: `${at}`, value: 'A'.repeat(size), flags: '0' }),
    );
    const context = { gateway: { run } } as never;
    await writeKeys(context, target, { keys, deletes: ['old'] });
    const sent = run.mock.calls.map(([, command]) => command);
    expect(sent.map(it => it.keys.length)).toEqual([64, 6, 1, 1, 1]);
    expect(sent.flatMap(it => it.deletes)).toEqual(['old']);
  });
});
