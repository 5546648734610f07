import { loadManifest } from '../../../__fixtures__/loadManifest';
import { ConsulConfigFacts, DetectedApp } from '../../../model';
import { detectApp } from '../detectApp';
import { completeApp, withoutTemplateSettings } from './completeApp';

/** As the config map of the consul-k8s chart has it. */
const CHART: ConsulConfigFacts = {
  dataDir: '/consul/data',
  client: '0.0.0.0',
  httpPort: -1,
  httpsPort: 8501,
  bootstrapExpect: 3,
  retryJoin: 'consul-server',
  encrypt: true,
  acl: true,
  minQuorum: 2,
  leavesOnTerminate: true,
};

function detected(manifest: string): DetectedApp {
  const set = loadManifest(manifest).find(({ kind }) => kind === 'StatefulSet');
  return detectApp(set!.spec.template);
}

function told({ settings }: DetectedApp): string[] {
  return settings
    .filter(({ source }) => source === 'server')
    .map(({ name, value }) => `${name} ${value}`);
}

describe('completeApp', () => {
  it('adds what a config map sets, and nothing that the template says', () => {
    const app = detected('consul-k8s');
    const complete = completeApp(app, [CHART, CHART, CHART]);
    expect(told(complete)).toEqual([
      'retry-join consul-server',
      'acl enabled',
      'client 0.0.0.0',
    ]);
    expect(complete.settings).toEqual(expect.arrayContaining(app.settings));
    expect(complete.consul).toMatchObject({
      unread: [],
      acl: true,
      minQuorum: 2,
      leavesOnTerminate: true,
    });
  });

  it('leaves a template alone that its servers confirm', () => {
    const app = detected('course-3');
    const same = { dataDir: '/consul/data', bootstrapExpect: 3, acl: false };
    const defaults = { minQuorum: 0, leavesOnTerminate: false, devMode: false };
    expect(completeApp(app, [{ ...same, ...defaults }])).toEqual(app);
  });

  it('believes the servers over a template that seems to say everything', () => {
    const app = detected('course-3');
    const complete = completeApp(app, [{ ...CHART, bootstrapExpect: 5 }]);
    expect(complete).toMatchObject({
      bootstrapExpect: 5,
      consul: { acl: true, minQuorum: 2, leavesOnTerminate: true },
    });
    expect(told(complete)).toContain('acl enabled');
  });

  it('knows what a script computes, and where data lie that a variable names', () => {
    const computed = detected('stable-consul');
    const complete = completeApp(computed, [CHART]);
    expect(complete.bootstrapExpect).toBe(3);
    expect(told(complete)).toContain('bootstrap-expect 3');
    expect(
      complete.settings.filter(({ name }) => name === 'bootstrap-expect'),
    ).toHaveLength(1);

    const { data, ...app } = detected('course-3');
    expect(completeApp(app, [CHART]).data).toEqual(data);
  });

  it('believes the servers on where their data lie, unless a new revision moves them', () => {
    const moved = { ...CHART, dataDir: '/srv/consul' };
    const complete = completeApp(detected('consul-k8s'), [moved, moved]);
    expect(complete.data).toEqual({ container: 'consul', path: '/srv/consul' });
    expect(told(complete)).toContain('data-dir /srv/consul');

    const app = detected('course-3');
    expect(completeApp(app, [moved]).data?.path).toBe('/srv/consul');
    expect(
      completeApp(app, [withoutTemplateSettings(app, moved)]).data,
    ).toEqual(app.data);
  });

  it('says who signs certificates where only a configuration file does', () => {
    const app = detected('kelseyhightower');
    const complete = completeApp(app, [{ caFile: '/etc/tls/ca.pem' }]);
    expect(told(complete)).toContain('ca-file /etc/tls/ca.pem');
  });

  it('says where servers differ, and relies on none of them', () => {
    const other = { ...CHART, acl: false, client: undefined };
    const complete = completeApp(detected('consul-k8s'), [CHART, other, CHART]);
    expect(told(complete)).toEqual([
      'retry-join consul-server',
      'acl not the same on all servers: enabled, off',
      'client not the same on all servers: 0.0.0.0, not set',
    ]);
    expect(complete.consul).toMatchObject({
      unread: ['/consul/config', '/consul/extra-config'],
      minQuorum: 2,
    });
    expect(complete.consul!.acl).toBeUndefined();
  });

  it('does without what servers do not tell', () => {
    const app = detected('consul-k8s');
    expect(completeApp(app, [])).toEqual(app);
    expect(completeApp(app, [{}])).toEqual(app);
  });
});
