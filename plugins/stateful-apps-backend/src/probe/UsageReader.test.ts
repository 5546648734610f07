import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { cluster, FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { UsageReader } from './UsageReader';
import { ViewerTracker } from './ViewerTracker';

const REF: AppRef = { cluster: 'one', namespace: 'course', name: 'consul' };
const VOLUME = {
  name: 'data',
  time: '2026-11-22T10:00:00Z',
  usedBytes: 10,
  capacityBytes: 100,
  inodesUsed: 1,
  inodes: 20,
  availableBytes: 90,
};

describe('UsageReader', () => {
  let clock: ManualClock;
  let gateway: FakeGateway;
  let viewers: ViewerTracker;
  let asked: string[];
  let told: AppRef[];
  let reader: UsageReader;

  function create(nodeStats: boolean): void {
    reader = new UsageReader({
      gateway,
      cluster: { ...cluster('one'), nodeStats },
      clock,
      viewers,
      onUsage: ref => told.push(ref),
    });
    reader.setNodes(REF, ['node-1', 'node-2']);
  }

  beforeEach(() => {
    clock = new ManualClock();
    gateway = new FakeGateway();
    viewers = new ViewerTracker(clock);
    asked = [];
    told = [];
    gateway.stats = async node => {
      asked.push(node);
      return {
        pods: [
          { podRef: { uid: `pod-on-${node}` }, volume: [VOLUME, { name: 1 }] },
          { podRef: 'nonsense' },
        ],
      };
    };
  });

  afterEach(() => reader.stop());

  it("reads an app's nodes when it gets a viewer, then every minute", async () => {
    create(true);
    expect(reader.unknown(REF)).toMatch(/while someone is viewing/);
    await clock.advance(300_000);
    expect(asked).toEqual([]);
    const close = viewers.open(REF);
    viewers.open(REF);
    await clock.advance(0);
    expect(asked).toEqual(['node-1', 'node-2']);
    expect(told).toEqual([REF, REF]);
    expect(reader.unknown(REF)).toBeUndefined();
    const { name, time, availableBytes, ...numbers } = VOLUME;
    expect(reader.usageOf(new Set(['pod-on-node-1']))).toEqual([
      { podUid: 'pod-on-node-1', volume: name, at: time, ...numbers },
    ]);
    await clock.advance(300_000);
    expect(asked).toHaveLength(2 + 5 * 2);
    close();
  });

  it('queries no kubelet unless enabled, and names the setting', async () => {
    create(false);
    viewers.open(REF);
    await clock.advance(120_000);
    expect(asked).toEqual([]);
    expect(reader.unknown(REF)).toMatch(/usage\.kubeletStats/);
  });

  it('names the missing RBAC permission, and retries rarely', async () => {
    create(true);
    gateway.stats = async node => {
      asked.push(node);
      throw new GatewayError('forbidden', 'no');
    };
    viewers.open(REF);
    await clock.advance(540_000);
    expect(asked).toHaveLength(2);
    expect(reader.unknown(REF)).toMatch(/cannot get nodes\/proxy/);
    await clock.advance(120_000);
    expect(asked).toHaveLength(4);
  });

  it('names the node that does not respond', async () => {
    create(true);
    gateway.stats = async node => {
      if (node === 'node-2') throw new GatewayError('timeout', 'Took 30 s.');
      return { pods: 'nonsense' };
    };
    viewers.open(REF);
    await clock.advance(0);
    expect(reader.unknown(REF)).toBe(
      'Cannot read volume usage on node node-2: Took 30 s.',
    );
    expect(reader.usageOf(new Set(['pod-on-node-1']))).toEqual([]);
  });
});
