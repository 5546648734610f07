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

it.each([
  ['ca', `${ca}\n${withoutSecondLine(ca)}`, /caFile of .* is damaged/],
  ['cert', withoutSecondLine(client.cert), /certFile of .* is damaged/],
  ['key', withoutSecondLine(client.key), /keyFile of .* is damaged/],
  ['token', Buffer.from('\ufeffsecret', 'utf16le'), /tokenFile of .* UTF-8/],
])('refuses a damaged %s, and names its setting', (key, content, message) =>
  expect(read(key, content)).rejects.toThrow(message),
);
