import { RepairAction } from '@stateful-apps/backstage-plugin-common';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { RepairHarness } from '../../__testUtils__/RepairHarness';
import { pinOf, RESCUE_POD } from '../../__testUtils__/repairPlans';
import { DatabaseRepairBackups } from '../backup/DatabaseRepairBackups';

const inputs = quorumLostInputs();
const server = pinOf(inputs, 0);
const other = pinOf(inputs, 1);
const PROVE_COPY: RepairAction = {
  type: 'prove-copy',
  server,
  rescuePod: RESCUE_POD,
  image: 'consul:1.22',
};

/** Disk usage as Consul's image prints it, in KiB. */
const disk = (free: number, used: number) =>
  `overlay 41943040 ${41943040 - free} ${free} 9% /\n${used}\t/consul/data\n`;

jest.setTimeout(60_000);

describe('a repair', () => {
  let rig: RepairHarness;

  beforeEach(async () => {
    rig = await RepairHarness.open(inputs);
  });

  afterEach(async () => {
    jest.restoreAllMocks();
    await rig.close();
  });

  /** Saves the data and runs the next step, with these disks for the pods. */
  async function ended(
    disks: Record<string, string>,
    servers = [server],
    next = PROVE_COPY,
  ) {
    rig.gateway.answer = (command, pod) =>
      command === 'read-disk'
        ? { exitCode: 0, stdout: disks[pod] ?? '', stderr: '' }
        : undefined;
    rig.start();
    const id = await rig.approve([{ type: 'save-data', servers }, next]);
    const { state, why } = await rig.ended(id);
    return { state, why, changes: rig.gateway.changes };
  }

  it('saves nothing if there is no space for it', async () => {
    jest
      .spyOn(DatabaseRepairBackups.prototype, 'freeBytes')
      .mockResolvedValue(35.9 * 1024 ** 2);
    const save = jest.spyOn(rig.gateway, 'save');
    expect(await ended({ 'consul-0': disk(1_000_000, 65_540) })).toMatchObject({
      why: "The data of consul-0 needs 65 MiB, but only 35 MiB is free on the disk of Backstage's database. Free up space first.",
      changes: [],
    });
    expect(save).not.toHaveBeenCalled();
  });

  it('adds up the data of all servers, because it is saved at once', async () => {
    jest
      .spyOn(DatabaseRepairBackups.prototype, 'freeBytes')
      .mockResolvedValue(100 * 1024 ** 2);
    const save = jest.spyOn(rig.gateway, 'save');
    const each = disk(1_000_000, 65_540);
    const disks = { 'consul-0': each, 'consul-1': each };
    expect(await ended(disks, [server, other])).toMatchObject({
      why: "The data of consul-0 and consul-1 needs 129 MiB, but only 100 MiB is free on the disk of Backstage's database. Free up space first.",
      changes: [],
    });
    expect(save).not.toHaveBeenCalled();
  });

  it('stops before any change if the disk of the last server is full', async () => {
    expect(await ended({ 'consul-0': disk(0, 65_540) })).toMatchObject({
      why: 'A snapshot of consul-0 may need 1 MiB, but only 0 MiB is free on its data volume. Expand the volume first.',
      changes: [],
    });
  });

  it('restarts no server that has space only for a compressed snapshot', async () => {
    const disks = { 'consul-0': disk(102_400, 307_200) };
    const servers = [server];
    expect(
      await ended(disks, servers, {
        type: 'recover-peers',
        servers,
        peers: [],
      }),
    ).toMatchObject({
      why: 'A snapshot of consul-0 may need 300 MiB, but only 100 MiB is free on its data volume. Expand the volume first.',
      changes: [],
    });
  });

  it('does not fill the disk of a node with a copy', async () => {
    const disks = {
      'consul-0': disk(1_000_000, 65_540),
      [RESCUE_POD]: disk(20_480, 4),
    };
    expect(await ended(disks)).toMatchObject({
      why: 'The data of consul-0 needs 65 MiB, but only 20 MiB is free on the node of consul-rescue. Free up space first.',
      changes: ['create pods consul-rescue'],
    });
  });

  it('continues if a container does not report its disk', async () => {
    expect(await ended({})).toMatchObject({ state: 'done' });
  });
});
