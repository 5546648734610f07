import {
  buildApp,
  CreateAppRequest,
  SecretNeed,
} from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { X509Certificate } from 'crypto';
import { consulRequest } from '../../__testUtils__/createRequests';
import { FakeCreateGateway } from '../../__testUtils__/FakeCreateGateway';
import { loadX509 } from '../../lib/lazyLibraries';
import { SecretProvisioner } from './SecretProvisioner';

const NOW = Date.parse('2026-11-22T10:00:00Z');
const DAY_MS = 86_400_000;

const needs = buildApp(consulRequest() as CreateAppRequest).secrets;

function needOf(purpose: SecretNeed['purpose']): SecretNeed {
  return needs.find(need => need.purpose === purpose)!;
}

describe('SecretProvisioner', () => {
  let cluster: FakeCreateGateway;

  beforeEach(() => {
    cluster = new FakeCreateGateway('course');
  });

  function provisioner(options: { now?: number; running?: boolean } = {}) {
    return new SecretProvisioner({
      gateway: cluster,
      crypto,
      clock: { now: () => options.now ?? NOW },
      cluster: 'one',
      app: 'consul',
      dryRun: false,
      running: options.running ?? false,
    });
  }

  /** Ensures all Secrets, and returns the changes and notes. */
  async function keepAll(options: { now?: number; running?: boolean } = {}) {
    const each = provisioner(options);
    const changes: string[] = [];
    const notes: string[] = [];
    for (const need of needs) {
      const kept = await each.ensure(need);
      changes.push(`${kept.change.change} ${kept.change.object.name}`);
      notes.push(...kept.notes);
    }
    return { changes, notes };
  }

  function valueOf(name: string, key: string): string {
    const { data } = cluster.find('secrets', name, 'course');
    return Buffer.from(data[key], 'base64').toString();
  }

  /** Creates the Secrets as earlier releases did. */
  async function keepAllForAYear() {
    const generator = loadX509().X509CertificateGenerator;
    const create = generator.create.bind(generator);
    const spy = jest
      .spyOn(generator, 'create')
      .mockImplementation((params, provider) =>
        create(
          JSON.stringify(params.subject).includes('server.dc1')
            ? { ...params, notAfter: new Date(NOW + 365 * DAY_MS) }
            : params,
          provider,
        ),
      );
    await keepAll().finally(() => spy.mockRestore());
  }

  it('issues a server certificate that needs no renewal', async () => {
    expect((await keepAll()).notes).toEqual([]);
    const { changes, notes } = await keepAll({ now: NOW + 9 * 365 * DAY_MS });
    expect(changes).toContain('unchanged consul-tls');
    expect(notes).toEqual([]);
  });

  it('renews a certificate of one year before it expires, with the existing CA', async () => {
    await keepAllForAYear();
    expect((await keepAll({ now: NOW + 330 * DAY_MS })).notes).toEqual([
      expect.stringMatching(/expires at 2027-11-22.* Renew the certificate/),
    ]);
    const { changes, notes } = await keepAll({ now: NOW + 340 * DAY_MS });
    expect(changes).toEqual([
      'unchanged consul-gossip',
      'unchanged consul-ca',
      'changed consul-tls',
      'unchanged consul-acl',
    ]);
    expect(notes).toEqual([
      expect.stringMatching(
        /renewed because it expires at 2027-11-22.* -l app=consul .*kill -HUP/,
      ),
    ]);
    const after = new X509Certificate(valueOf('consul-tls', 'tls.crt'));
    const authority = new X509Certificate(valueOf('consul-ca', 'tls.crt'));
    expect(after.verify(authority.publicKey)).toBe(true);
    expect(after.validTo).toBe(authority.validTo);
  });

  it.each([
    ['Prune=false', 'Prune=false'],
    ['', ''],
    [undefined, 'Prune=false,Delete=false'],
  ])(
    'renews a certificate whose sync options are %j',
    async (before, after) => {
      const key = 'argocd.argoproj.io/sync-options';
      const metadata = () =>
        cluster.find('secrets', 'consul-tls', 'course').metadata;
      await keepAllForAYear();
      metadata().annotations =
        before === undefined ? undefined : { [key]: before };
      const { changes } = await keepAll({ now: NOW + 340 * DAY_MS });
      expect(changes).toContain('changed consul-tls');
      expect(metadata().annotations[key]).toBe(after);
    },
  );

  it('never regenerates a CA: it warns of its expiry, then refuses', async () => {
    await keepAll();
    const { changes, notes } = await keepAll({ now: NOW + 3300 * DAY_MS });
    expect(changes).toContain('unchanged consul-ca');
    expect(notes.join()).toMatch(/CA in Secret course\/consul-ca expires at/);
    await expect(keepAll({ now: NOW + 3651 * DAY_MS })).rejects.toMatchObject({
      message: expect.stringMatching(
        /consul-ca cannot be used: the CA expired/,
      ),
    });
  });

  /**
   * Lets another replica create a Secret just before this replica's first
   * write.
   */
  function overtake(...purposes: Array<SecretNeed['purpose']>) {
    cluster.onWrite = async () => {
      cluster.onWrite = async () => {};
      const fast = provisioner();
      for (const purpose of purposes) await fast.ensure(needOf(purpose));
    };
  }

  it.each(['gossip-key', 'certificate-authority', 'bootstrap-token'] as const)(
    'uses the %s that another replica created first',
    async purpose => {
      const seen: unknown[] = [];
      const { applyObject } = FakeCreateGateway.prototype;
      cluster.applyObject = async (...args) => {
        const after: any = await applyObject.apply(cluster, args);
        seen.push(after.data);
        return after;
      };
      overtake(purpose);
      const { change } = await provisioner().ensure(needOf(purpose));
      expect(change.change).toBe('unchanged');
      const { name } = needOf(purpose);
      expect(seen).toEqual([cluster.find('secrets', name, 'course').data]);
    },
  );

  it('signs with the existing CA, even if another replica created it', async () => {
    const slow = provisioner();
    overtake('certificate-authority', 'server-certificate');
    await slow.ensure(needOf('certificate-authority'));
    await slow.ensure(needOf('server-certificate'));
    overtake('certificate-authority', 'server-certificate');
    await keepAll();
    const authority = new X509Certificate(valueOf('consul-ca', 'tls.crt'));
    const server = new X509Certificate(valueOf('consul-tls', 'tls.crt'));
    expect(server.verify(authority.publicKey)).toBe(true);
    expect(valueOf('consul-tls', 'ca.crt')).toBe(authority.toString());
  });

  it.each(['gossip-key', 'certificate-authority', 'bootstrap-token'] as const)(
    'does not replace a %s that pods still use',
    async purpose => {
      await keepAll();
      const { name } = needOf(purpose);
      cluster.objects.delete(`secrets course/${name}`);
      await expect(keepAll({ running: true })).rejects.toMatchObject({
        object: { kind: 'Secret', name },
        message: expect.stringMatching(
          /is missing, but running pods may still use/,
        ),
        next: expect.stringMatching(
          purpose === 'gossip-key'
            ? /with its Secrets and PVCs/
            : /keep its PVCs/,
        ),
      });
      expect(cluster.find('secrets', name, 'course')).toBeUndefined();
    },
  );

  it('refuses a Secret that is foreign or lacks a key', async () => {
    const need = needOf('gossip-key');
    const metadata = { name: need.name, namespace: 'course' };
    cluster.put('secrets', { kind: 'Secret', metadata });
    await expect(provisioner().ensure(need)).rejects.toMatchObject({
      message: expect.stringMatching(/does not belong to the app consul/),
    });
    cluster.put('secrets', {
      kind: 'Secret',
      metadata: { ...metadata, labels: need.labels },
      data: { other: 'eA==' },
    });
    await expect(provisioner().ensure(need)).rejects.toMatchObject({
      message: expect.stringMatching(/it has no key gossip\.json/),
    });
    expect(cluster.writes).toEqual([]);
  });

  it.each([
    ['tls.key', /consul-ca cannot be used: it cannot sign/],
    ['tls.crt', /consul-ca cannot be used: its certificate cannot be read/],
  ])('reports a corrupt %s of the CA', async (key, why) => {
    await keepAll();
    cluster.objects.delete('secrets course/consul-tls');
    const { data } = cluster.find('secrets', 'consul-ca', 'course');
    data[key] = Buffer.from('spoilt').toString('base64');
    await expect(keepAll()).rejects.toMatchObject({
      object: { name: 'consul-ca' },
      message: expect.stringMatching(why),
    });
  });

  it('hides values that the API server quotes', async () => {
    cluster.applyObject = async (_ref, { data }: any) => {
      const value = data['gossip.json'];
      const text = Buffer.from(value, 'base64').toString();
      const { encrypt } = JSON.parse(text);
      throw new GatewayError(
        'invalid',
        `not allowed: ${value}, ${text}, ${encrypt}`,
      );
    };
    const error = await provisioner()
      .ensure(needOf('gossip-key'))
      .catch(it => it);
    expect(error.message).toBe('not allowed: <hidden>, <hidden>, <hidden>');
    expect(error.cause).toBeUndefined();
  });
});
