import { X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeCertificates } from '../__testUtils__/makeCertificates';
import { resolveTextSetting } from './secretSetting';

const { ca, client } = makeCertificates();
const folder = mkdtempSync(join(tmpdir(), 'stateful-apps-setting-'));
afterAll(() => rmSync(folder, { recursive: true }));

function read(key: string, content: string | Buffer): Promise<string> {
  const file = join(folder, key);
  writeFileSync(file, content);
  return resolveTextSetting({ at: 'consul[0]', key, file });
}

const lf = (pem: string) => pem.replaceAll('\r', '').trim();
const withoutSecondLine = (pem: string) => lf(pem).replace(/\n.*\n.*\n/, '\n');

it('reads a DER certificate, a bundle and a key', async () => {
  expect(await read('ca', new X509Certificate(ca).raw)).toBe(lf(ca));
  const bundle = `${lf(ca)}\n${lf(client.cert)}`;
  expect(await read('ca', bundle)).toBe(bundle);
  expect(await read('key', client.key)).toBe(lf(client.key));
});

const wrap = (text: string) => text.replace(/.{76}/g, '$&\n');

it.each([
  `${lf(ca)}\n`,
  lf(ca).replaceAll('\n', '\r\n'),
  lf(ca).replaceAll('\n', ' '),
  lf(ca).replaceAll('\n', ''),
  lf(ca).replaceAll('\n', '\\n'),
  lf(ca).replace(/^/gm, '    '),
  `subject=CN = Consul-CA\n${ca}`,
  btoa(ca),
  wrap(btoa(ca)),
  new X509Certificate(ca).raw.toString('base64'),
])('reads a CA in any documented form (%#)', async text => {
  expect(await read('ca', text)).toBe(lf(ca));
  expect(await resolveTextSetting({ at: 'a', key: 'ca', text })).toBe(lf(ca));
});

it('takes the certificates and the key from a combined file', async () => {
  const combined = [client.cert, client.key, ca].join(' ');
  expect(await read('cert', combined)).toBe(`${lf(client.cert)}\n${lf(ca)}`);
  expect(await read('key', combined)).toBe(lf(client.key));
});

it('ignores whitespace around a token', async () => {
  expect(await read('token', '\ufeff any text\r\n')).toBe('any text');
});

it.each([
  ['ca', `${ca}\n${lf(ca).slice(0, 128)}`, /caFile of .* is damaged/],
  ['ca', client.key, /caFile of .* no certificate/],
  ['key', client.cert, /keyFile of .* no private key/],
  ['ca', `${ca}\n${withoutSecondLine(ca)}`, /caFile of .* is damaged/],
  ['cert', withoutSecondLine(client.cert), /certFile of .* is damaged/],
  ['key', withoutSecondLine(client.key), /keyFile of .* is damaged/],
  ['token', Buffer.from('\ufeffsecret', 'utf16le'), /tokenFile of .* UTF-8/],
])('refuses a damaged %s, and names its setting', (key, content, message) =>
  expect(read(key, content)).rejects.toThrow(message),
);
