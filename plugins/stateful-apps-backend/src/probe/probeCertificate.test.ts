import { ConsulProbe } from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  MemberOutcome,
  MemberRequest,
} from '@stateful-apps/backstage-plugin-node';
import { probeCertificate } from './probeCertificate';
import { ProbeTarget } from './probeTargets';

const NOW = '2026-11-22T10:00:00.000Z';
const TARGET: ProbeTarget = {
  ref: { cluster: 'one', namespace: 'course', name: 'consul' },
  kind: 'consul',
  pod: 'consul-0',
  podUid: 'uid',
  endpoint: { container: 'consul', scheme: 'http', port: 8500 },
};
const PRESENTED: MemberOutcome = {
  status: 200,
  body: Buffer.from('{"notAfter":"Jan  5 08:00:00 2027 GMT"}'),
};
const CLOSED = new GatewayError('unreachable', 'connection refused');
const BOTH = { httpsPort: 8501, rpcTlsPort: 8300 };

async function read(
  config: ConsulProbe['config'],
  outcomes: Record<number, MemberOutcome>,
  known?: ConsulProbe['certificate'],
) {
  const ports: number[] = [];
  const askMember = async ({ port }: MemberRequest) => {
    ports.push(port);
    return [outcomes[port] ?? CLOSED];
  };
  const certificate = await probeCertificate(
    { askMember },
    TARGET,
    { kind: 'consul', podUid: 'uid', at: NOW, config, errors: [] },
    known,
    new AbortController().signal,
  );
  return { certificate, ports };
}

describe('probeCertificate', () => {
  it.each([
    ['HTTPS', BOTH, 8501, [8501]],
    ['RPC if HTTPS is closed', BOTH, 8300, [8501, 8300]],
    ['RPC without HTTPS', { ...BOTH, httpsPort: -1 }, 8300, [8300]],
    [
      'RPC if the certificates differ',
      { ...BOTH, hasOwnHttpsCertificate: true as const },
      8300,
      [8300],
    ],
  ])('reads %s', async (_, config, open, ports) => {
    expect(await read(config, { [open]: PRESENTED })).toEqual({
      certificate: { at: NOW, expiresAt: '2027-01-05T08:00:00Z' },
      ports,
    });
  });

  it('sends nothing to a server without TLS', async () => {
    expect(await read({ httpsPort: -1 }, {})).toEqual({ ports: [] });
  });

  it('names the missing permission', async () => {
    const denied = new GatewayError(
      'forbidden',
      'cannot get resource "pods/portforward"',
    );
    const { certificate } = await read(BOTH, { 8501: denied, 8300: denied });
    expect(certificate?.error).toContain('stateful-apps-probe-connect');
  });

  it.each([
    ['2027-11-22T10:00:00Z', []],
    ['2026-11-22T09:00:00Z', [8501, 8300]],
  ])('keeps %s a minute later, after trying %j', async (expiresAt, ports) => {
    const known = { at: '2026-11-22T09:59:00.000Z', expiresAt };
    expect(await read(BOTH, {}, known)).toMatchObject({
      certificate: { expiresAt },
      ports,
    });
  });
});
