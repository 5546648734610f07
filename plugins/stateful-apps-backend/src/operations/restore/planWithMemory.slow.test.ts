import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { BackupDriver } from '../../__testUtils__/BackupDriver';
import { expectDescribed } from '../../__testUtils__/openApi';
import { RepairGatewayClient } from '../../gateway/RepairGatewayClient';
import { repairGatewayServiceRef } from '../../gateway/serviceRefs';

jest.setTimeout(120_000);

const MIB = 1024 ** 2;

describe('a restore of 1 MB into servers with a limit of 200 MiB', () => {
  let stage: BackupDriver;
  let request;
  let answers = {};

  /** The practice cluster simulates no memory. */
  const gatewayWithMemory = createServiceFactory({
    service: repairGatewayServiceRef,
    deps: { auth: coreServices.auth, discovery: coreServices.discovery },
    factory(deps) {
      const gateway = RepairGatewayClient.create(deps);
      const run = gateway.run.bind(gateway);
      gateway.run = async (target, command, options) => {
        const answer = answers[command.command];
        return answer
          ? { exitCode: 0, stdout: JSON.stringify(answer), stderr: '' }
          : run(target, command, options);
      };
      return gateway;
    },
  });

  function setMemory(usedMiB: number, heapMiB?: number) {
    answers = {
      'read-memory': { limitBytes: 200 * MIB, usedBytes: usedMiB * MIB },
      'read-heap': heapMiB && heapMiB * MIB,
    };
  }

  async function plan(more = {}) {
    const { body } = await stage.api(
      `/repair-plan?${new URLSearchParams({ ...request, ...more })}`,
    );
    expectDescribed(
      '/apps/{cluster}/{namespace}/{name}/repair-plan',
      200,
      body,
    );
    return body;
  }

  /** The ended run, or the error that refused the approval. */
  async function restore(more = {}, acceptsRisks?: string[]) {
    const { id: planId, expiresAt } = await plan(more);
    const { body } = await stage.api('/repairs', {
      request: { ...request, ...more },
      planId,
      expiresAt,
      name: 'consul',
      acceptsLoss: true,
      acceptsRisks,
      reason: 'A test.',
    });
    return (
      body.error ??
      stage.until(async () => {
        const { body: run } = await stage.api(`/repairs/${body.id}`);
        return run.endedAt && run;
      })
    );
  }

  beforeAll(async () => {
    stage = await BackupDriver.start({ features: [gatewayWithMemory] });
    // These compress to almost nothing, so only the unpacked size shows the need.
    for (const key of 'abcd') await stage.put(key, 'x'.repeat(250_000));
    request = { repair: 'restore', backup: (await stage.backUp()).backupId };
  });
  afterAll(() => stage.stop());

  it.each([
    ['passes if the memory is free', 190, 100, 'pass', undefined],
    ['has a risk if only the heap has room', 199, 100, undefined, 'LowMemory'],
    [
      'has a risk if the heap is unknown',
      199,
      undefined,
      undefined,
      'LowMemory',
    ],
    ['is refused if the heap has no room', 199, 199, 'fail', undefined],
  ])('%s', async (_, used, heap, outcome, risk) => {
    setMemory(used, heap);
    const { guards, risks, steps = [] } = await plan();
    expect(guards.find(it => it.guard === 'EnoughMemory')?.outcome).toBe(
      outcome,
    );
    expect(risks?.[0].code).toBe(risk);
    expect(steps.length === 0).toBe(outcome === 'fail');
  });

  it('is refused if the temp directory has no room', async () => {
    answers = { 'read-restore-facts': { tempFreeBytes: 500_000 } };
    expect((await plan()).refusedBy).toBe('CanRestore');
  });

  it('runs only if the risk is accepted', async () => {
    setMemory(199, 100);
    expect((await restore()).message).toContain('`acceptsRisks`: LowMemory');
    expect((await restore({}, ['LowMemory'])).state).toBe('done');
  });

  it('stops for a risk that only the run finds, and offers it in the next plan', async () => {
    setMemory(199, 100);
    await stage.put('a', 'changed');
    expect(await restore({ prefix: 'a' })).toMatchObject({
      state: 'stopped',
      why: expect.stringContaining('start the restore again'),
    });
    expect((await plan({ prefix: 'b' })).risks).toBeUndefined();
    expect((await restore({ prefix: 'a' }, ['LowMemory'])).state).toBe('done');
  });
});
