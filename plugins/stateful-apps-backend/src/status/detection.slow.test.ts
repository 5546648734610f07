import { Deed } from 'practice-cluster';
import { PracticeDriver } from '../__testUtils__/PracticeDriver';
import { PracticeGateway } from '../__testUtils__/PracticeGateway';
import { AppStore } from './AppStore';
import { ProbeDepth } from '../probe/ProbeDepth';
import { ViewerTracker } from '../probe/ViewerTracker';

jest.setTimeout(300_000);

/** A deposed leader holds the Autopilot query for 500 ms, and assessments are 200 ms apart. */
const ALLOWANCE_MS = 700;
/** Longer than a full probe counts on its own. */
const STEADY_MS = 187_000;

/** Gets the servers with the leader first. */
type Fault = (servers: Array<{ pod: string; node: string }>) => Deed[];

const hang = ({ pod }: { pod: string }): Deed => ({
  kind: 'signal-server',
  pod,
  signal: 'STOP',
});

const FAULTS: Array<[string, Fault]> = [
  ['quorum loss', servers => servers.slice(1).map(hang)],
  ['a hung leader', ([leader]) => [hang(leader)]],
  [
    'a blocked follower',
    ([, { node }]) => [{ kind: 'node', node, verb: 'block-raft' }],
  ],
];

/** Simulated milliseconds from the fault until the app is no longer healthy. */
async function detectionMs(fault: Fault, phaseMs: number): Promise<number> {
  const put = jest.spyOn(AppStore.prototype, 'put');
  const view = () => put.mock.lastCall![0];
  const stage = await PracticeDriver.start(1, 'claim', { isAlone: true });
  try {
    await stage.pass(STEADY_MS + phaseMs);
    expect(view().verdict.state).toBe('healthy');
    const leader = view().quorum?.leader;
    const servers = (await stage.pods())
      .map(({ metadata, spec }) => ({
        pod: metadata.name,
        node: spec.nodeName,
      }))
      .sort((a, b) => Number(b.pod === leader) - Number(a.pod === leader));
    const start = stage.now();
    for (const deed of fault(servers)) await stage.act(deed);
    while (view().verdict.state === 'healthy') {
      expect(stage.now() - start).toBeLessThan(65_000);
      await stage.pass(100);
    }
    return stage.now() - start;
  } finally {
    await stage.stop();
  }
}

describe('short probes in the backend', () => {
  afterEach(() => jest.restoreAllMocks());

  describe.each([
    [true, 0],
    [true, 4_500],
    [false, 0],
    [false, 29_000],
  ])('with a viewer: %s, at an offset of %d ms', (isViewed, phaseMs) => {
    it.each(FAULTS)('detect %s as soon as full probes', async (_, fault) => {
      jest.spyOn(ViewerTracker.prototype, 'has').mockReturnValue(isViewed);
      const short = await detectionMs(fault, phaseMs);
      jest.spyOn(ProbeDepth.prototype, 'plan').mockReturnValue(undefined);
      expect(short).toBeLessThanOrEqual(
        (await detectionMs(fault, phaseMs)) + ALLOWANCE_MS,
      );
    });
  });

  it('show a viewer the current state of every server', async () => {
    const stage = await PracticeDriver.start(1, 'claim', { isAlone: true });
    try {
      await stage.pass(STEADY_MS);
      await stage.view();
      for (let round = 0; round < 5; round += 1) {
        await stage.pass(13_000);
        for (const { member } of (await stage.view())!.identities) {
          expect(member?.seenAliveBy).toEqual([0, 1, 2]);
          // A follower's routine probe waits up to two turns for its assessment.
          expect(stage.now() - Date.parse(member!.probedAt!)).toBeLessThan(
            member!.raft === 'leader' ? 12_000 : 19_000,
          );
        }
      }
    } finally {
      await stage.stop();
    }
  });

  it.each(['/repair-plan?repair=restart', '/server-views'])(
    'are replaced before %s responds',
    async path => {
      const stage = await PracticeDriver.start(1, 'claim', { isAlone: true });
      try {
        await stage.pass(STEADY_MS);
        const ask = jest.spyOn(PracticeGateway.prototype, 'askMember');
        expect((await stage.get(path)).status).toBe(200);
        const full = ask.mock.calls.filter(([{ operations }]) =>
          operations.includes('consul-agent-members'),
        );
        expect(full).toHaveLength(3);
      } finally {
        await stage.stop();
      }
    },
  );
});
