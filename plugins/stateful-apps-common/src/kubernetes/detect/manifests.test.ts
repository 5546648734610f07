import { loadManifest } from '@stateful-apps/engine/testUtils';
import { DetectedApp } from '../../model';
import { projectObject } from '../projectObject';
import { detectApp } from './detectApp';

/**
 * The app that a manifest's StatefulSet runs, and each setting with its source.
 */
function detected(name: string) {
  const set = loadManifest(name).find(({ kind }) => kind === 'StatefulSet')!;
  const { kind, endpoint, data, bootstrapExpect, settings }: DetectedApp =
    detectApp(set.spec.template);
  return {
    kind,
    endpoint,
    data: data && `${data.container}:${data.path}`,
    bootstrapExpect,
    settings: settings.map(each => Object.values(each).join(' | ')),
  };
}

const COURSE = {
  kind: 'consul',
  endpoint: { container: 'consul', scheme: 'http', port: 8500 },
  data: 'consul:/consul/data',
  bootstrapExpect: 3,
};

describe('common manifests', () => {
  it.each([
    ['course-1', 'app=consul', ' namespace="$(NAMESPACE)"'],
    ['course-2', 'app=consul', ' namespace="$(NAMESPACE)"'],
    ['course-3', 'app=consul', ' namespace="$(NAMESPACE)"'],
    ['course-2020', 'app=consul', ''],
    ['course-persistent', 'app=persistentconsul', ''],
  ])('%s', (name, label, namespace) => {
    expect(detected(name)).toEqual({
      ...COURSE,
      settings: [
        'data-dir | /consul/data | args',
        'scheme | http | default',
        'http-port | 8500 | default',
        'bootstrap-expect | 3 | args',
        `retry-join | provider=k8s label_selector="${label}"${namespace} | args`,
        'client | 0.0.0.0 | args',
        'ui | true | args',
      ],
    });
  });

  it('kelseyhightower/consul-on-kubernetes', () => {
    expect(detected('kelseyhightower')).toEqual({
      ...COURSE,
      endpoint: {
        ...COURSE.endpoint,
        tlsPort: 8443,
        serverName: 'server.dc1.cluster.local',
      },
      settings: [
        'data-dir | /consul/data | args',
        'scheme | http | ports',
        'http-port | 8500 | ports',
        'https-port | 8443 | ports',
        'datacenter | dc1 | args',
        'domain | cluster.local | args',
        'bootstrap-expect | 3 | args',
        'retry-join | consul-0.consul.$(NAMESPACE).svc.cluster.local and 2 more | args',
        'encrypt | set | args',
        'client | 0.0.0.0 | args',
        'ui | true | args',
        'config files | not read: /consul/myconfig/server.json | args',
      ],
    });
  });

  it('the consul-k8s chart, whose settings are in a config map', () => {
    expect(detected('consul-k8s')).toEqual({
      ...COURSE,
      endpoint: { container: 'consul', scheme: 'https', port: 8501 },
      settings: [
        'data-dir | /consul/data | image',
        'scheme | https | env',
        'https-port | 8501 | env',
        'ca-file | /consul/tls/ca/tls.crt | env',
        'bootstrap-expect | 3 | args',
        'encrypt | set | args',
        'config files | not read: /consul/config, /consul/extra-config | args',
      ],
    });
  });

  it('the former stable/consul, past what its script computes', () => {
    const container = 'my-release-consul';
    expect(detected('stable-consul')).toEqual({
      kind: 'consul',
      endpoint: { container, scheme: 'http', port: 8555 },
      data: `${container}:/var/lib/consul`,
      bootstrapExpect: undefined,
      settings: [
        'data-dir | /var/lib/consul | args',
        'scheme | http | args',
        'http-port | 8555 | args',
        'domain | consul | args',
        'node | $(hostname -f) | args',
        'bootstrap-expect | computed when the container starts | args',
        'client | 0.0.0.0 | args',
        'ui | true | args',
      ],
    });
  });

  it('bitnami/consul, by its image and env', () => {
    expect(detected('bitnami')).toEqual({
      ...COURSE,
      data: 'consul:/bitnami/consul',
      settings: [
        'data-dir | /bitnami/consul | image',
        'scheme | http | env',
        'http-port | 8500 | env',
        'datacenter | dc1 | env',
        'domain | consul | env',
        'node | computed when the container starts | env',
        'bootstrap-expect | 3 | env',
        'retry-join | consul-headless | env',
        'encrypt | set | env',
        'client | 0.0.0.0 | image',
        'ui | true | env',
      ],
    });
  });

  it('volumes that lie on one node each', () => {
    const volume = loadManifest('course-persistent').find(
      ({ kind }) => kind === 'PersistentVolume',
    )!;
    volume.metadata.uid = 'uid';
    expect(projectObject('persistentvolumes', volume)).toMatchObject({
      pinnedToNodes: ['node2'],
      reclaimPolicy: 'Delete',
    });
  });

  it.each([
    ['course-3', undefined],
    ['bitnami', undefined],
    ['consul-k8s', 'GET /v1/status/leader with grep'],
  ])('%s: readiness depends on the leader: %s', (name, readyBy) => {
    const set = loadManifest(name).find(({ kind }) => kind === 'StatefulSet')!;
    expect(detectApp(set.spec.template).consul!.readyBy).toBe(readyBy);
  });
});
