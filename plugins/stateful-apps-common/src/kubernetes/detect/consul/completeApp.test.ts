import { loadManifest } from '@stateful-apps/engine/testUtils';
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
  it('adds the settings of a ConfigMap, without repeating the template’s', () => {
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

  it('prefers the servers’ report to a template that looks complete', () => {
    const app = detected('course-3');
    const complete = completeApp(app, [{ ...CHART, bootstrapExpect: 5 }]);
    expect(complete).toMatchObject({
      bootstrapExpect: 5,
      consul: { acl: true, minQuorum: 2, leavesOnTerminate: true },
    });
    expect(told(complete)).toContain('acl enabled');
  });

  it('learns values that a script or a variable sets', () => {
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

  it('uses the reported data directory, unless a new revision changes it', () => {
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

  it('reports a CA file that only a configuration file sets', () => {
    const app = detected('kelseyhightower');
    const complete = completeApp(app, [{ caFile: '/etc/tls/ca.pem' }]);
    expect(told(complete)).toContain('ca-file /etc/tls/ca.pem');
  });

  it('reports settings that differ between servers, and uses none of them', () => {
    const other = { ...CHART, acl: false, client: undefined };
    const complete = completeApp(detected('consul-k8s'), [CHART, other, CHART]);
    expect(told(complete)).toEqual([
      'retry-join consul-server',
      'acl differs between servers: enabled, off',
      'client differs between servers: 0.0.0.0, not set',
    ]);
    expect(complete.consul).toMatchObject({
      unread: ['/consul/config', '/consul/extra-config'],
      minQuorum: 2,
    });
    expect(complete.consul!.acl).toBeUndefined();
  });

  it('handles settings that servers do not report', () => {
    const app = detected('consul-k8s');
    expect(completeApp(app, [])).toEqual(app);
    expect(completeApp(app, [{}])).toEqual(app);
  });
});
