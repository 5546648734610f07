import { adviceOn } from './__testUtils__/adviceOn';
import { AppObjects } from './__testUtils__/AppObjects';
import { change } from './__testUtils__/change';
import { advise } from './advise';

const NGINX = AppObjects.load('nginx');
const { podOf } = change;

describe('advice on web servers', () => {
  const reasons = (
    pages: Parameters<AppObjects['inputs']>[0],
    app: AppObjects = NGINX,
  ) => advise(app.inputs(pages)).items.map(({ reason }) => reason);
  const page = (sha256: string) => ({ status: 200, sha256 });

  it('reports replicas that serve the same page from separate volumes', () => {
    const pages = [page('a'), page('a')];
    expect(reasons({ pages })).toContain('SamePage');
    expect(reasons({ pages: [page('a'), page('b')] })).not.toContain(
      'SamePage',
    );
    const shared = NGINX.with(set => {
      delete set.spec.volumeClaimTemplates;
      podOf(set).volumes = [{ name: 'www', configMap: { name: 'www' } }];
    });
    expect(reasons({ pages }, shared)).not.toContain('SamePage');
  });

  it.each([403, 404])('reports a replica that returns %s', status => {
    const pages = [page('a'), { status }];
    const item = advise(NGINX.inputs({ pages })).items[0];
    expect(item).toMatchObject({
      reason: 'NoIndexPage',
      severity: 'high',
      sentence: `nginx-1 returns ${status} for /: there is no readable index page.`,
      commands: [
        'kubectl -n course exec nginx-1 -c nginx -- ls -l /usr/share/nginx/html',
      ],
    });
  });

  it('does not treat a server error or no response as a missing page', () => {
    const pages = [{ status: 500 }, {}];
    expect(reasons({ pages })).not.toContain('NoIndexPage');
  });

  it('reports pages on an ephemeral volume, unless an init container recreates them', () => {
    const filled = NGINX.with(set => {
      delete set.spec.volumeClaimTemplates;
      podOf(set).volumes = [{ name: 'www', emptyDir: {} }];
    });
    expect(reasons({}, filled)).not.toContain('NoPersistence');
    const copied = filled.with(set => delete podOf(set).initContainers);
    const item = adviceOn(copied, 'NoPersistence')!;
    expect(item.severity).toBe('medium');
    expect(reasons({}, copied.patched(item.patch!))).not.toContain(
      'NoPersistence',
    );
  });
});
