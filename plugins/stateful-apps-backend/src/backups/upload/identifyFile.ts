import { isUtf8 } from 'node:buffer';
import { InvalidSnapshotError } from '../snapshot/archive';

const UNPACK = 'Unpack it, and upload the snapshot that it contains.';
const DECRYPT = 'Decrypt it, and upload the result.';
const COPY_AGAIN =
  'The snapshot cannot be recovered from this file. Copy the original with `kubectl cp`, or save it with `consul snapshot save <file>` or `curl -o <file>`.';
const DOWNLOAD_AGAIN =
  'Open the file to read the message, fix its cause, and save the snapshot again.';

type Kind = [pattern: RegExp, cause: string, fix?: string];

/** Matched against the first bytes, read as Latin-1. */
/* eslint-disable no-control-regex -- file signatures contain control bytes */
const BINARY: Kind[] = [
  [
    /^(age-encryption\.org\/|-----BEGIN AGE ENCRYPTED)/,
    'it is encrypted with age, like the .snap.age files in the backup store',
    'Decrypt it with `age -d -i <key file> -o backup.snap <file>`, and upload backup.snap.',
  ],
  [
    /^(Salted__|-----BEGIN PGP MESSAGE|\x8c\x0d\x04|[\x84\x85].{1,2}\x03)/s,
    'it is encrypted with OpenSSL or GPG',
    DECRYPT,
  ],
  [
    /^.{16}\xed\xda\x0c\xed/s,
    "it is a BoltDB database, such as Consul's raft.db or etcd's data file",
    'raft.db holds only the Raft log. Start a Consul server on a copy of the whole data directory, and upload the result of `consul snapshot save`.',
  ],
  [
    /^\x81\xa9LastIndex/,
    'it is the state.bin of a snapshot, without meta.json and SHA256SUMS',
    'Upload the whole snapshot. If the file is from raft/snapshots, start a Consul server on a copy of that data directory, and upload the result of `consul snapshot save`.',
  ],
  [/^PK\x03\x04/, 'it is a ZIP archive', UNPACK],
  [/^(7z\xbc\xaf|Rar!)/, 'it is a 7-Zip or RAR archive', UNPACK],
  [
    /^(\xfd7zXZ|BZh\d|\x28\xb5\x2f\xfd)/,
    'it is compressed with xz, bzip2 or zstd',
    UNPACK,
  ],
  [
    /^\xff\xfe(\x1f\x00|\xbc\x25)/,
    "it was converted to UTF-16 text, as PowerShell's > does",
    COPY_AGAIN,
  ],
  [
    /^(\xef\xbb\xbf)?\x1f([\xc2-\xef]|\?)/,
    'it was converted to text, as by PowerShell or an editor',
    COPY_AGAIN,
  ],
  [
    /^[\t\n\r -~]+\x1f\x8b\x08/,
    'text precedes the snapshot, such as HTTP headers or a message of kubectl',
    'Save it again without `curl -i` and `2>&1`, or copy the original with `kubectl cp`.',
  ],
  [/^\0{512}/, 'it starts with zeros, as after an interrupted copy'],
];
/* eslint-enable no-control-regex */

/** Matched against the start of a text file. The text is never quoted, because it can hold secrets. */
const TEXT: Kind[] = [
  [
    /^\[\s*(\]|\{[^]*"(key|Key)"\s*:)/,
    'it is a list of keys in JSON, as from `consul kv export`',
    'Import an export with `consul kv import @<file>`, or upload a file from `consul snapshot save`.',
  ],
  [
    /^\{[^]*"setUid"\s*:/,
    'it is the manifest of a backup',
    'Decrypt the .snap.age file beside it with `age -d -i <key file> -o backup.snap <file>`, and upload backup.snap.',
  ],
  [
    /^(\{[^]*"Index"[^]*"Term"|[0-9a-f]{64} )/,
    "it is a snapshot's meta.json or a list of checksums",
    'Upload the snapshot itself, without unpacking it.',
  ],
  [
    /AGE-SECRET-KEY-/,
    'it is an age key file',
    'It was not stored. Use it to decrypt a .snap.age file with `age -d`, and upload the result.',
  ],
  [
    /^version https:\/\/git-lfs/,
    'it is a Git LFS pointer',
    'Run `git lfs pull`, and upload the file again.',
  ],
  [
    /^Saved and verified snapshot/,
    'it is the message that `consul snapshot save` prints',
    'Upload the file that you named in that command. If it is in a pod, copy it with `kubectl cp`.',
  ],
  [
    /^</,
    'it is an HTML or XML page, such as a login or error page',
    DOWNLOAD_AGAIN,
  ],
  [
    /^(\{[^]*"(errors?|message)"\s*:|.{0,200}(\berror\b|denied|ACL not found|no cluster leader|not found|forbidden|unauthorized))/i,
    'it is an error message',
    DOWNLOAD_AGAIN,
  ],
  [/^[[{]/, 'it is JSON, not a gzip file'],
  [/^/, 'it is text, not a gzip file'],
];

/** The text in the first bytes of a file, or `undefined` if they are binary. */
export function textOf(head: Buffer): string | undefined {
  const isUtf16 = head[0] === 0xff && head[1] === 0xfe;
  // The last character can be cut.
  if (
    !isUtf16 &&
    !isUtf8(head.subarray(0, head.findLastIndex(it => it < 128) + 1))
  ) {
    return undefined;
  }
  const text = head.toString(isUtf16 ? 'utf16le' : 'utf8');
  return /[^\P{Cc}\t\r\n]/u.test(text) ? undefined : text.trimStart();
}

/**
 * Says what a file is that is not a snapshot, and what to do instead.
 *
 * @param length - Of the whole file, if known.
 */
export function identifyFile(head: Buffer, length = 0): InvalidSnapshotError {
  if (head.length === 0) {
    return new InvalidSnapshotError(
      'it is empty',
      'The command that wrote it has probably failed. Save the snapshot again, and check its size.',
    );
  }
  const bytes = head.toString('latin1');
  // etcd appends a SHA-256 digest to its database, whose size is a multiple of the page size.
  if (bytes.startsWith('\xed\xda\x0c\xed', 16) && length % 512 === 32) {
    return new InvalidSnapshotError(
      'it is an etcd snapshot',
      'Restore it into etcd with `etcdutl snapshot restore`.',
    );
  }
  const text = textOf(head);
  const [, cause = 'it is not a gzip file', fix] =
    BINARY.find(([pattern]) => pattern.test(bytes)) ??
    TEXT.find(([pattern]) => text !== undefined && pattern.test(text)) ??
    [];
  return new InvalidSnapshotError(cause, fix);
}
