import { ArchiveEntry } from './ArchiveEntry';

const BLOCK = 512;
/**
 * The header's checksum field, which counts as spaces when the sum is computed.
 */
const CHECKSUM = { from: 148, length: 8 };

/** An archive as `tar` writes it, in the format `ustar`. */
export function packTar(entries: readonly ArchiveEntry[]): Uint8Array {
  const blocks = entries.flatMap(entry => {
    const { bytes } = entry;
    return bytes ? [header(entry), padded(bytes)] : [header(entry)];
  });
  return Buffer.concat([...blocks, Buffer.alloc(2 * BLOCK)]);
}

function header({ path, bytes, modified }: ArchiveEntry): Uint8Array {
  const block = Buffer.alloc(BLOCK);
  const octal = (value: number, digits: number) =>
    `${value.toString(8).padStart(digits, '0')}\0`;
  block.write(bytes ? path : `${path}/`, 0, 100);
  block.write(octal(bytes ? 0o644 : 0o755, 7), 100);
  block.write(octal(0, 7), 108);
  block.write(octal(0, 7), 116);
  block.write(octal(bytes?.length ?? 0, 11), 124);
  block.write(octal(Math.floor(modified / 1000), 11), 136);
  block.write(' '.repeat(CHECKSUM.length), CHECKSUM.from);
  block.write(bytes ? '0' : '5', 156);
  block.write('ustar\x0000', 257);
  const sum = block.reduce((total, byte) => total + byte, 0);
  block.write(`${octal(sum, 6)} `, CHECKSUM.from);
  return block;
}

function padded(bytes: Uint8Array): Uint8Array {
  const rest = (BLOCK - (bytes.length % BLOCK)) % BLOCK;
  return Buffer.concat([bytes, Buffer.alloc(rest)]);
}
