import { detectApp } from '../../kubernetes/detect/detectApp';
import { NginxOptions } from '../../model';
import { parseNginxInput } from '../input/parse';
import { KubernetesObject } from '../manifests';
import { buildNginxApp } from './buildNginxApp';
import { generatePage } from './pages';

const place = { cluster: 'one', namespace: 'course', name: 'web' };

function build(choices: object) {
  const request = parseNginxInput({ ...place, ...choices });
  const options = request.options as NginxOptions;
  const { objects, secrets } = buildNginxApp({ ...request, options });
  type Set = Extract<KubernetesObject, { kind: 'StatefulSet' }>;
  const set = objects.find((each): each is Set => each.kind === 'StatefulSet')!;
  const config = objects.find(({ kind }) => kind === 'ConfigMap');
  const pod = set.spec!.template.spec!;
  return {
    objects,
    secrets,
    set: set.spec!,
    pod,
    init: pod.initContainers![0],
    pages: config && 'data' in config ? config.data : undefined,
  };
}

describe('buildNginxApp', () => {
  it('builds two replicas, each with its own files', () => {
    const { set, pod, objects, secrets, pages } = build({});
    expect(
      objects.map(({ kind, metadata }) => `${kind}/${metadata.name}`),
    ).toEqual([
      'ConfigMap/web-html',
      'Service/web',
      'Service/web-client',
      'PodDisruptionBudget/web',
      'StatefulSet/web',
    ]);
    expect(secrets).toEqual([]);
    expect(set).toMatchObject({ replicas: 2, serviceName: 'web' });
    expect(set.volumeClaimTemplates).toMatchObject([
      { metadata: { name: 'html' } },
    ]);
    expect(pod.containers[0].volumeMounts).toEqual([
      { name: 'html', mountPath: '/usr/share/nginx/html' },
    ]);
    expect(Object.keys(pages!)).toEqual(['0', '1']);
    expect(pages!['0']).not.toBe(pages!['1']);
  });

  it('generates pages that name the replica, app and namespace', () => {
    const { pages } = build({ replicas: 3 });
    expect(pages!['2']).toContain('<h1>web-2</h1>');
    expect(pages!['2']).toContain(
      'Identity 2 of the app web in the namespace course.',
    );
  });

  it('escapes what it puts into a page', () => {
    const page = generatePage({ name: '<a&"', namespace: "'b>", ordinal: 0 });
    expect(page).toContain('the app &lt;a&amp;&quot; in');
    expect(page).toContain('the namespace &#39;b&gt;.');
    expect(page).not.toContain('<a');
  });

  it('serves given pages with their charset, and generated ones to the rest', () => {
    const own = '<h1>Ünï & "first"</h1>';
    const { pages } = build({ html: { source: 'inline', pages: { 0: own } } });
    expect(pages!['0']).toBe(`<meta charset="utf-8" data-added>${own}`);
    expect(pages!['1']).toContain('<h1>web-1</h1>');
  });

  it('takes pages from a repository, whose address is never part of a script', () => {
    const repository = 'https://github.com/course/two-sites';
    const html = { source: 'git', repository };
    const { init, pages, pod } = build({ html: { ...html, ref: 'main' } });
    expect(pages).toBeUndefined();
    expect(init.image).toBe('alpine/git:latest');
    expect(init.env).toContainEqual({ name: 'REPOSITORY', value: repository });
    expect(init.env).toContainEqual({ name: 'REF', value: 'main' });
    expect(init.command!.join(' ')).not.toContain('github.com');
    expect(pod.volumes).toBeUndefined();
    expect(build({ html }).init.env).toContainEqual({
      name: 'REF',
      value: 'HEAD',
    });
  });

  it('replaces pods when their pages change, but not on scale-up', () => {
    const podOf = (choices: object) => build(choices).pod;
    const inline = (page: string) => ({
      html: { source: 'inline', pages: { 0: page } },
    });
    expect(podOf(inline('a'))).not.toEqual(podOf(inline('b')));
    const git = { html: { source: 'git', repository: 'https://h/a' } };
    expect(podOf(git)).not.toEqual(
      podOf({ html: { ...git.html, ref: 'main' } }),
    );
    for (const choices of [{}, inline('a'), git]) {
      expect(podOf({ ...choices, replicas: 3 })).toEqual(podOf(choices));
    }
  });

  it('sets resources on every container, as a quota requires', () => {
    const resources = { limits: { cpu: '100m', memory: '64Mi' } };
    const { init, pod } = build({ resources });
    for (const container of [init, ...pod.containers]) {
      expect(container.resources).toEqual(resources);
    }
  });

  it('gives git the memory to fetch large files, and the pod no larger request', () => {
    const html = { source: 'git', repository: 'https://h/a' };
    const resourcesOf = (resources: object) => {
      const { init, pod } = build({ html, resources });
      expect(pod.containers[0].resources).toEqual(resources);
      return init.resources;
    };
    expect(resourcesOf({ limits: { cpu: '100m', memory: '64Mi' } })).toEqual({
      requests: { memory: '64Mi' },
      limits: { cpu: '100m', memory: '256Mi' },
    });
    for (const enough of [
      { limits: { cpu: '100m' } },
      { requests: { memory: '32Mi' }, limits: { memory: '1Gi' } },
    ]) {
      expect(resourcesOf(enough)).toEqual(enough);
    }
  });

  it('mounts no ServiceAccount token', () => {
    expect(build({}).pod.automountServiceAccountToken).toBe(false);
  });

  it('works without PVCs', () => {
    const { set, pod } = build({ volume: { type: 'emptyDir' } });
    expect(set.volumeClaimTemplates).toBeUndefined();
    expect(pod.volumes).toEqual([
      { name: 'html', emptyDir: {} },
      { name: 'pages', configMap: { name: 'web-html' } },
    ]);
  });

  it('is detected as a web app whose data is its document root', () => {
    const { set } = build({});
    expect(detectApp(set.template)).toMatchObject({
      kind: 'web',
      endpoint: { container: 'nginx', scheme: 'http', port: 80 },
      data: { container: 'nginx', path: '/usr/share/nginx/html' },
    });
  });
});
