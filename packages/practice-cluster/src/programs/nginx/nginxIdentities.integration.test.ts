import { TestCluster } from '../../world/testing/TestCluster';

const BEGIN = `set -eu
ordinal=\${HOSTNAME##*-}
if [ "$(cat /html/.source 2>/dev/null)" = "$SOURCE" ]; then
  echo "The volume of $HOSTNAME already has its pages."
  exit 0
fi
`;
const CLEAR = `IFS='
'
set -f
for name in .source $(cat /html/.pages 2>/dev/null); do
  rm -rf "/html/$name"
done
`;
const COPY = `${BEGIN}if [ ! -f "/pages/$ordinal" ]; then
  echo "There is no page for $HOSTNAME." >&2
  exit 1
fi
${CLEAR}echo index.html > /html/.pages
cp "/pages/$ordinal" /html/index.html
echo "$SOURCE" > /html/.source
`;
const CLONE = `${BEGIN}rm -rf /tmp/repository
git init -q /tmp/repository
cd /tmp/repository
git fetch -q --depth=1 -- "$REPOSITORY" "$REF"
git checkout -q FETCH_HEAD -- .
if [ -d "$ordinal" ]; then
  cd "$ordinal"
elif [ -d 0 ] || [ -d 1 ]; then
  echo "$REPOSITORY has no folder $ordinal for $HOSTNAME at $REF." >&2
  exit 1
fi
rm -rf .git .pages .source
${CLEAR}if ! { ls -A > /html/.pages && cp -R ./. /html/; }; then
  echo "The pages of $HOSTNAME could not be copied to its volume." >&2
  exit 1
fi
echo "$SOURCE" > /html/.source
`;

const html = { name: 'html', mountPath: '/html' };

function webSet(
  name: string,
  init: object,
  options: { claim: boolean; pages?: boolean; replicas?: number },
) {
  const { claim, pages = false, replicas = 2 } = options;
  return {
    metadata: { name, namespace: 'course' },
    spec: {
      serviceName: name,
      replicas,
      selector: { matchLabels: { app: name } },
      template: {
        metadata: { labels: { app: name } },
        spec: {
          terminationGracePeriodSeconds: 10,
          initContainers: [{ name: 'html', ...init }],
          containers: [
            {
              name: 'nginx',
              image: 'nginx',
              ports: [{ name: 'http', containerPort: 80 }],
              readinessProbe: { tcpSocket: { port: 'http' }, periodSeconds: 5 },
              securityContext: { allowPrivilegeEscalation: false },
              volumeMounts: [
                { name: 'html', mountPath: '/usr/share/nginx/html' },
              ],
            },
          ],
          volumes: [
            ...(claim ? [] : [{ name: 'html', emptyDir: {} }]),
            ...(pages
              ? [{ name: 'pages', configMap: { name: `${name}-html` } }]
              : []),
          ],
        },
      },
      ...(claim
        ? {
            volumeClaimTemplates: [
              {
                metadata: { name: 'html' },
                spec: {
                  accessModes: ['ReadWriteOnce'],
                  resources: { requests: { storage: '100Mi' } },
                },
              },
            ],
          }
        : {}),
    },
  };
}

const copying = (source: string) => ({
  image: 'nginx',
  command: ['sh', '-c', COPY],
  env: [{ name: 'SOURCE', value: source }],
  volumeMounts: [html, { name: 'pages', mountPath: '/pages', readOnly: true }],
});

function pagesOf(name: string, pages: Record<string, string>) {
  return {
    metadata: { name: `${name}-html`, namespace: 'course' },
    data: pages,
  };
}

async function page(cluster: TestCluster, pod: string) {
  return (await cluster.request(pod, '/', { port: 80 })).text;
}

describe('nginx with identities', () => {
  it.each([
    ['claims', true],
    ['emptyDirs', false],
  ])('serves the page of each, with %s', async (_, claim) => {
    const cluster = new TestCluster(1, { world: false });
    const pages = { '0': '<h1>zero</h1>', '1': '<h1>one</h1>' };
    cluster.apply('configmaps', pagesOf('site', pages));
    cluster.apply(
      'statefulsets',
      webSet('site', copying('v1'), { claim, pages: true }),
    );
    cluster.advance(60);
    expect(await page(cluster, 'site-0')).toBe('<h1>zero</h1>');
    expect(await page(cluster, 'site-1')).toBe('<h1>one</h1>');
    const edit = 'echo edited > /usr/share/nginx/html/index.html';
    await cluster.exec('site-1', 'sh', '-c', edit);
    expect(await page(cluster, 'site-1')).toBe('edited\n');
    cluster.deletePod('site-1');
    cluster.advance(40);
    // A PVC keeps the edit; an emptyDir is filled again.
    expect(await page(cluster, 'site-1')).toBe(
      claim ? 'edited\n' : '<h1>one</h1>',
    );
  });

  it('says which identity has no page, and goes on trying', () => {
    const cluster = new TestCluster(1, { world: false });
    cluster.apply('configmaps', pagesOf('site', { '0': 'zero' }));
    cluster.apply(
      'statefulsets',
      webSet('site', copying('v1'), { claim: false, pages: true }),
    );
    cluster.advance(25);
    const { phase, initContainerStatuses, containerStatuses } =
      cluster.pod('site-1')?.status;
    expect(phase).toBe('Pending');
    expect(initContainerStatuses[0]).toMatchObject({
      ready: false,
      state: { waiting: { reason: 'CrashLoopBackOff' } },
      lastState: { terminated: { exitCode: 1 } },
    });
    expect(containerStatuses[0].state.waiting.reason).toBe('PodInitializing');
    const logs = cluster.core.runtime.logs('course', 'site-1', {
      container: 'html',
    });
    expect(logs.map(({ text }) => text)).toEqual([
      'There is no page for site-1.',
    ]);
    cluster.store.update('configmaps', 'course', 'site-html', draft => {
      draft.data['1'] = 'one';
    });
    // Waits for the kubelet to refresh the file, and for the container's
    // back-off.
    cluster.advance(200);
    expect(cluster.pod('site-1')?.status.phase).toBe('Running');
  });

  it('clones a folder for each', async () => {
    const cluster = new TestCluster(1, { world: false });
    const cloning = (repository: string, ref: string) => ({
      image: 'alpine/git',
      command: ['sh', '-c', CLONE],
      env: [
        { name: 'REPOSITORY', value: repository },
        { name: 'REF', value: ref },
        { name: 'SOURCE', value: `${repository} ${ref}` },
        { name: 'GIT_TERMINAL_PROMPT', value: '0' },
      ],
      volumeMounts: [html],
    });
    const url = 'https://github.com/course/two-sites';
    cluster.apply(
      'statefulsets',
      webSet('sites', cloning(url, 'HEAD'), { claim: true, replicas: 3 }),
    );
    const whole = cloning('https://github.com/octocat/Spoon-Knife', 'HEAD');
    cluster.apply('statefulsets', webSet('spoon', whole, { claim: true }));
    cluster.advance(60);
    expect(await page(cluster, 'spoon-1')).toContain('Spoon-Knife');
    expect(await page(cluster, 'sites-0')).toContain('First site');
    expect(await page(cluster, 'sites-1')).toContain('Second site');
    const logs = cluster.core.runtime.logs('course', 'sites-2', {
      container: 'html',
    });
    expect(logs.map(({ text }) => text).slice(0, 1)).toEqual([
      `${url} has no folder 2 for sites-2 at HEAD.`,
    ]);
    cluster.deletePod('sites-0');
    cluster.advance(30);
    expect(await page(cluster, 'sites-0')).toContain('First site');
    expect(
      cluster.core.runtime
        .logs('course', 'sites-0', { container: 'html' })
        .map(({ text }) => text),
    ).toEqual(['The volume of sites-0 already has its pages.']);
  });
});
