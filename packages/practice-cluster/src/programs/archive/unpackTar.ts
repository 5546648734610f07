import { ArchiveEntry } from './ArchiveEntry';

const BLOCK = 512;
const DIRECTORY = '5';
const FILES = ['0', '\0'];

/**
 * What is in a tar archive: its directories and files. Undefined if it is
 * invalid or truncated.
 */
export function unpackTar(archive: Uint8Array): ArchiveEntry[] | undefined {
  const bytes = Buffer.from(archive);
  const entries: ArchiveEntry[] = [];
  let at = 0;
  while (at + BLOCK <= bytes.length && bytes[at] !== 0) {
    const header = bytes.subarray(at, at + BLOCK);
    const text = (from: number, length: number) =>
      header.toString('utf8', from, from + length).replace(/\0[\s\S]*$/, '');
    if (!text(257, 6).startsWith('ustar')) return undefined;
    const size = parseInt(text(124, 12), 8) || 0;
    const type = String.fromCharCode(header[156]);
    const prefix = text(345, 155);
    const path = `${prefix && `${prefix}/`}${text(0, 100)}`
      .replace(/^(?:\.?\/)+/, '')
      .replace(/\/+$/, '');
    const modified = (parseInt(text(136, 12), 8) || 0) * 1000;
    const from = at + BLOCK;
    if (from + size > bytes.length) return undefined;
    if (type === DIRECTORY) entries.push({ path, bytes: undefined, modified });
    if (FILES.includes(type)) {
      entries.push({
        path,
        bytes: bytes.subarray(from, from + size),
        modified,
      });
    }
    at = from + Math.ceil(size / BLOCK) * BLOCK;
  }
  return at + BLOCK <= bytes.length ? entries : undefined;
}
