import { isUtf8 } from 'node:buffer';
import { createPrivateKey, X509Certificate } from 'node:crypto';

/**
 * The certificates or the private key in PEM text, DER or their base64, as PEM.
 * `undefined` if there is none or one is damaged, which TLS would silently ignore.
 */
export function readPem(
  type: 'CERTIFICATE' | 'PRIVATE KEY',
  content: Buffer,
): string | undefined {
  const isBase64 = isUtf8(content) && !content.includes('-----BEGIN');
  const bytes = isBase64 ? Buffer.from(content.toString(), 'base64') : content;
  // An environment variable often has a block on one line, which OpenSSL refuses.
  const blocks = [
    ...bytes.toString().matchAll(/-----BEGIN ([A-Z ]+)-----([^-]*)/g),
  ]
    .filter(([, label]) => label.endsWith(type))
    .map(([, label, body]) => {
      const lines = body.replace(/\s|\\[nr]/g, '').replace(/.{1,64}/g, '$&\n');
      return `-----BEGIN ${label}-----\n${lines}-----END ${label}-----`;
    });
  try {
    if (type === 'PRIVATE KEY') return createPrivateKey(blocks[0]) && blocks[0];
    return (blocks.length > 0 ? blocks : [bytes])
      .map(it => new X509Certificate(it).toString().trim())
      .join('\n');
  } catch {
    return undefined;
  }
}
