import { mockServices } from '@backstage/backend-test-utils';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { cluster, FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';
import { startExporter } from './__testUtils__/startExporter';

jest.setTimeout(60_000);

describe('startMetrics', () => {
  let gateway;
  let clock;
  let exporter;
  let plugin;

  beforeEach(() => {
    gateway = new FakeGateway();
    gateway.put('statefulsets', rawStatefulSet('plain'));
    gateway.put('pods', rawPod('plain', 0));
    clock = new ManualClock();
  });
  afterEach(async () => {
    await plugin?.stop();
    await exporter.stop();
  });

  async function start(setup) {
    exporter = await startExporter(setup);
    const features = [mockServices.rootLogger.factory({ level: 'none' })];
    plugin = await startPlugin({ gateway, clock, features });
  }

  async function scrapeAfter(ms) {
    await clock.advance(ms);
    return exporter.scrape();
  }

  it('reports a gateway that is unreachable from the start, and its recovery', async () => {
    gateway.problem = new GatewayError('unreachable', 'Connection refused.');
    await start('default');
    let scrape = await scrapeAfter(1_000);
    expect(scrape.values('gateway_up')).toEqual([0]);
    expect(scrape.values('clusters')).toEqual([0]);

    gateway.problem = undefined;
    scrape = await scrapeAfter(61_000);
    expect(scrape.values('gateway_up')).toEqual([1]);
    expect(scrape.values('cluster_up')).toEqual([1]);
    expect(new Set(scrape.values('probe_errors_total'))).toEqual(new Set([0]));

    gateway.problem = new GatewayError('unreachable', 'Connection refused.');
    expect((await scrapeAfter(61_000)).values('gateway_up')).toEqual([0]);
  });

  it('reports a gateway that never answers', async () => {
    gateway.listClusters = ({ signal }) =>
      new Promise(resolve => signal.addEventListener('abort', resolve));
    await start('default');

    expect((await scrapeAfter(1_000)).values('gateway_up')).toEqual([0]);
  });

  it('reports clusters that have no credential or refuse it', async () => {
    gateway.clusters = [{ ...cluster('one'), readable: false }, cluster('two')];
    gateway.list = async () => {
      throw new GatewayError('forbidden', 'Permission denied.');
    };
    await start('default');
    const scrape = await scrapeAfter(5_000);

    expect(scrape.values('cluster_up')).toEqual([0, 0]);
    expect(scrape.values('watch_age_seconds')).toEqual([-1, -1]);
    const watches = (k8s_cluster_name, state) =>
      scrape.sum('watches', { k8s_cluster_name, state });
    expect(watches('one', 'failed')).toBeGreaterThan(0);
    expect(watches('two', 'forbidden')).toBeGreaterThan(0);
    expect(scrape.sum('watches', { state: 'live' })).toBe(0);
  });

  it('leaves no last value of a removed cluster in the default exporter', async () => {
    await start('default');
    let scrape = await scrapeAfter(5_000);
    expect(scrape.values('apps', { state: 'healthy' })).toEqual([1]);

    gateway.clusters = [];
    await scrapeAfter(61_000);
    scrape = await exporter.scrape();
    expect(scrape.values('clusters')).toEqual([0]);
    expect(scrape.values('cluster_up')).toEqual([-1]);
    expect(scrape.values('apps')).toEqual([0, 0, 0, 0]);
    expect(scrape.sum('watches')).toBe(0);
  });

  it('has a series for each of more Consul apps than the default limit', async () => {
    const consul = { image: 'hashicorp/consul:1.22', replicas: 0 };
    for (let n = 0; n < 2_100; n++) {
      gateway.put('statefulsets', rawStatefulSet(`consul-${n}`, consul));
    }
    await start('documented');
    let scrape;
    do scrape = await scrapeAfter(1_000);
    while (scrape.sum('apps') < 2_101);

    expect(scrape.values('failure_tolerance')).toHaveLength(2_100);
  });

  it('stops observing at shutdown', async () => {
    await start('documented');
    expect((await scrapeAfter(5_000)).values('cluster_up')).toEqual([1]);
    await plugin.stop();
    plugin = undefined;

    const { series } = await exporter.scrape();
    expect(series.filter(it => !it.name.endsWith('_total'))).toEqual([]);
  });
});
