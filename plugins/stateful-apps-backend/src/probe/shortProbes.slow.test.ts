import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { ConsulProbe } from '@stateful-apps/backstage-plugin-common/internal';
import {
  MemberOperation,
  MemberRequest,
} from '@stateful-apps/backstage-plugin-node';
import { PracticeClusterStage } from 'practice-cluster';
import { PracticeGateway } from '../__testUtils__/PracticeGateway';
import { Clock } from '../lib/clock';
import { MemberProber } from './MemberProber';
import { probeMember } from './probeMember';
import { isShort } from './probeTargets';
import { shortProbe } from './shortProbe';
import { ViewerTracker } from './ViewerTracker';

jest.setTimeout(120_000);

const REF: AppRef = {
  cluster: 'practice',
  namespace: 'course',
  name: 'consul',
};
const SELF = 'consul-agent-self';
const MEMBERS = 'consul-agent-members';
const AUTOPILOT = 'consul-autopilot-health';
const MINUTE = 60_000;

type Edit = (body: any) => unknown;

describe('short probes of a practice cluster', () => {
  let stage: PracticeClusterStage;
  let viewers: ViewerTracker;
  let prober: MemberProber;
  let counts: Partial<Record<MemberOperation, number>>;
  let edits: Partial<Record<MemberOperation, Edit>>;
  let delays: number[];

  const probes = () => [...prober.probes(REF).values()] as ConsulProbe[];
  const ageOf = (at = '') => stage.now() - Date.parse(at);

  async function queriesIn(ms: number): Promise<typeof counts> {
    counts = {};
    await stage.pass(ms);
    return counts;
  }

  beforeEach(async () => {
    stage = await new PracticeClusterStage(1, 'container').prepare();
    [counts, edits, delays] = [{}, {}, []];
    const practice = new PracticeGateway(stage.world);
    const gateway = {
      async askMember(request: MemberRequest) {
        const { operations } = request;
        for (const it of operations) counts[it] = (counts[it] ?? 0) + 1;
        return (await practice.askMember(request)).map((outcome, index) => {
          const edit = edits[operations[index]];
          if (!edit || outcome instanceof Error) return outcome;
          const body = JSON.parse(Buffer.from(outcome.body).toString());
          edit(body);
          return { ...outcome, body: Buffer.from(JSON.stringify(body)) };
        });
      },
    };
    const clock: Clock = {
      now: () => stage.now(),
      elapsed: () => stage.now(),
      after: (ms, task) => stage.world.clock.after(ms, task),
    };
    viewers = new ViewerTracker(clock);
    prober = new MemberProber({
      clock,
      viewers,
      ask: (target, signal, previous) =>
        probeMember(gateway, clock, target, signal, previous as ConsulProbe),
      askShort: (...request) => shortProbe(gateway, clock, ...request),
      onProbe: (_, delayMs) => delays.push(delayMs),
      onError: error => {
        throw error;
      },
    });
    prober.setTargets(
      REF,
      (await stage.pods()).map(({ metadata }) => ({
        ref: REF,
        kind: 'consul',
        pod: metadata.name,
        podUid: metadata.uid,
        endpoint: { container: 'consul', scheme: 'http', port: 8500 },
      })),
    );
    prober.setHealthy(REF, true);
    await stage.pass(MINUTE + 2_000);
  });

  afterEach(() => prober.stop());

  it('send one query per turn, and keep the age of each fact', async () => {
    expect(await queriesIn(3 * MINUTE)).toEqual({ [SELF]: 6, [AUTOPILOT]: 3 });
    for (const { raft, at, fullAt, confirmed } of probes()) {
      expect(ageOf(fullAt)).toBeGreaterThan(4 * MINUTE);
      expect(at === fullAt).toBe(raft?.state === 'Leader');
      expect(ageOf(confirmed?.at ?? at)).toBeLessThan(MINUTE);
    }
    expect(prober.nextExpiryMs(REF)).toBeGreaterThan(MINUTE);
  });

  it('send one query per turn for a viewer too', async () => {
    viewers.open(REF);
    await stage.pass(10_000);
    expect(await queriesIn(MINUTE)).toEqual({ [SELF]: 12, [AUTOPILOT]: 6 });
  });

  describe('of a viewed app', () => {
    async function delaysOfRound(): Promise<number[]> {
      delays = [];
      await stage.pass(10_000);
      return delays.sort((a, b) => a - b);
    }

    beforeEach(async () => {
      viewers.open(REF);
      await stage.pass(10_100);
    });

    it("share the assessment of the leader's turn", async () => {
      expect(await delaysOfRound()).toEqual([0, 10_000, 10_000]);
    });

    it.each<[string, Edit]>([
      ['hears no leader', it => (it.Stats.raft.last_contact = '3.5s')],
      ['never heard one', it => (it.Stats.raft.last_contact = 'never')],
      ['has lost entries', it => (it.Stats.raft.last_log_index = '1')],
      ['has another configuration', it => (it.DebugConfig.LeaveOnTerm = null)],
    ])('are assessed at once if a follower %s', async (_, edit) => {
      edits[SELF] = edit;
      expect(await delaysOfRound()).toEqual([0, 0, 0]);
    });
  });

  it('are assessed at once without a viewer, whose turns are far apart', () => {
    expect(probes().every(isShort)).toBe(true);
    expect(new Set(delays)).toEqual(new Set([0]));
  });

  it('give way to one full probe per server and hour', async () => {
    expect(await queriesIn(60 * MINUTE)).toMatchObject({ [MEMBERS]: 3 });
  });

  const follower = (health: any) =>
    health.Servers.find((it: any) => !it.Leader);

  it.each<[string, MemberOperation, Edit]>([
    ['a client agent fails', SELF, it => (it.Stats.serf_lan.failed = '1')],
    ['a new term begins', SELF, it => (it.Stats.raft.term = '99')],
    ['a server is unhealthy', AUTOPILOT, it => (it.Healthy = false)],
    ['a voter is demoted', AUTOPILOT, it => (follower(it).Voter = false)],
    ['a log stays behind', AUTOPILOT, it => (follower(it).LastIndex = 1)],
    ['a response is malformed', AUTOPILOT, it => delete it.Healthy],
  ])('stop on all servers if %s, and resume later', async (_, query, edit) => {
    edits[query] = edit;
    for (let second = 0; second < 60 && probes().every(isShort); second += 1) {
      await stage.pass(1_000);
    }
    await stage.pass(200);
    expect(probes().map(isShort)).toEqual([false, false, false]);
    edits = {};
    await stage.pass(4 * MINUTE);
    expect(probes().map(isShort)).toEqual([true, true, true]);
  });

  it("also read the leader's own state while entries are being replicated", async () => {
    edits[AUTOPILOT] = health =>
      (health.Servers.find((it: any) => it.Leader).LastIndex += 1);
    expect(await queriesIn(MINUTE)).toEqual({ [SELF]: 3, [AUTOPILOT]: 1 });
  });

  it('back off if they keep failing', async () => {
    edits[AUTOPILOT] = health => (follower(health).LastIndex = 1);
    await stage.pass(10 * MINUTE);
    // Thirty turns, and two attempts that each cause two more full probes.
    expect((await queriesIn(10 * MINUTE))[MEMBERS]).toBeLessThanOrEqual(34);
  });

  it('read the members while one has failed', async () => {
    edits[MEMBERS] = all =>
      all.push({
        Name: 'client',
        Addr: '10.9.9.9',
        Status: 4,
        Tags: { role: 'node' },
      });
    prober.speedUp(REF);
    await stage.pass(MINUTE);
    expect(await queriesIn(MINUTE)).toEqual({
      [SELF]: 3,
      [MEMBERS]: 3,
      [AUTOPILOT]: 1,
    });
  });

  it.each<[string, () => unknown]>([
    ['a pod event', () => prober.speedUp(REF)],
    ['an unhealthy status', () => prober.setHealthy(REF, false)],
    ['a plan', () => prober.probeInFull(REF)],
  ])('are replaced at once after %s', async (_, act) => {
    counts = {};
    act();
    await stage.pass(200);
    expect(counts).toMatchObject({ [MEMBERS]: 3 });
    expect(probes().map(isShort)).toEqual([false, false, false]);
  });

  it('repeat one query while there is no leader, with a full probe every 10 s', async () => {
    for (const node of ['node-1', 'node-2', 'node-3']) {
      await stage.act({ kind: 'node', node, verb: 'block-raft' });
    }
    await stage.pass(6 * MINUTE);
    prober.speedUp(REF);
    expect(await queriesIn(15_500)).toMatchObject({ [SELF]: 48, [MEMBERS]: 6 });
  });
});
