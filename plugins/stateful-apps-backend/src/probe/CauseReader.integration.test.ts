import { mockServices } from '@backstage/backend-test-utils';
import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { assessApp, loadFixture } from '@stateful-apps/engine/testUtils';
import { FakeLogs } from '../__testUtils__/FakeLogs';
import { ManualClock } from '../__testUtils__/ManualClock';
import { CauseReader } from './CauseReader';

const FULL = 'write /data/journal?token=s3cret: no space left on device';

describe('CauseReader', () => {
  let logs: FakeLogs;
  let clock: ManualClock;
  let reader: CauseReader;

  beforeEach(() => {
    logs = new FakeLogs();
    clock = new ManualClock();
    reader = new CauseReader({
      gateway: { podLog: request => logs.read(request) },
      clock,
      logger: mockServices.logger.mock(),
      onCause: () => {},
    });
  });

  /** Assesses the app every five seconds, and returns its last view. */
  async function watch(inputs: AppInputs, seconds: number) {
    const assess = () =>
      assessApp({ ...inputs, causes: reader.of(inputs.ref) }, 1);
    for (let passed = 0; passed < seconds; passed += 5) {
      reader.observe(inputs, assess());
      await clock.advance(5_000);
    }
    return assess();
  }

  /** A crash loop whose last run logged these lines. */
  function crashing(...lines: string[]): AppInputs {
    const inputs = loadFixture('crash-loop');
    const [{ name }] = inputs.pods;
    for (const line of lines) logs.write(name, inputs.now, line);
    logs.end(name);
    logs.write(name, inputs.now, 'The next run starts.');
    return inputs;
  }

  it('reads no log of a healthy app', async () => {
    await watch(loadFixture('consul-healthy'), 60);
    expect(logs.asked).toEqual([]);
  });

  it('names the cause of a crash without its line, from one read', async () => {
    const view = await watch(crashing(FULL), 60);
    expect(view.verdict.sentence).toContain('The disk is full.');
    expect(JSON.stringify(view)).not.toContain('s3cret');
    expect(logs.asked).toMatchObject([{ previous: true, tailLines: 200 }]);
  });

  it('keeps the first and the last time of a probe error', () => {
    const inputs = loadFixture('crash-loop');
    const podUid = inputs.pods[0].uid;
    const times = ['2026-11-22T09:00:00.000Z', '2026-11-22T09:00:07.000Z'];
    const view = assessApp(inputs, 1);
    for (const at of times) {
      const probe = { kind: 'web', podUid, at, errors: [{ message: FULL }] };
      reader.observe({ ...inputs, probes: new Map([[podUid, probe]]) }, view);
    }
    expect(reader.of(inputs.ref)).toMatchObject([
      { since: times[0], at: times[1] },
    ]);
  });

  it('stops reading at 256 KiB', async () => {
    const inputs = crashing(...Array(100).fill('x'.repeat(4000)), FULL);
    await watch(inputs, 15);
    expect(reader.of(inputs.ref)).toBeUndefined();
    expect(logs.open).toBe(0);
  });

  it.each([
    ['forbidden', 1],
    ['unreachable', 6],
  ] as const)(
    'leaves the status as it is if the log is %s',
    async (why, reads) => {
      const inputs = crashing(FULL);
      logs.failures.set(inputs.pods[0].name, new GatewayError(why, 'No.'));
      expect(await watch(inputs, 60)).toEqual(assessApp(inputs, 1));
      expect(logs.asked).toHaveLength(reads);
    },
  );
});
