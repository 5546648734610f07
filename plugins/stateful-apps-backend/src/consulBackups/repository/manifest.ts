import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';
import { AppRef, BackupManifest } from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod';
import { Keyring } from './Keyring';

export const MAX_MANIFEST_BYTES = 64 * 1024;

const ID = /^\d{8}T\d{6}Z-[0-9a-f]{12}$/;
const PATH = /^([^/]+\/[^/]+\/[^/]+)\/([^/.]+)\.(json|snap\.age)$/;

let last = { createdAt: '', sequence: 0 };

/** For example `20260301T120000Z-00a1b2c3d4e5`. IDs of the same millisecond sort in the order of their creation. */
export function newBackupId(createdAt: string): string {
  const sequence = createdAt === last.createdAt ? last.sequence + 1 : 0;
  last = { createdAt, sequence };
  const time = createdAt.replace(/[-:]|\.\d+/g, '');
  const counter = (sequence % 256).toString(16).padStart(2, '0');
  return `${time}-${counter}${randomBytes(5).toString('hex')}`;
}

/** When the backup was stored, in whole seconds. An upload's `createdAt` is earlier. */
export function storedAt(id: string): number {
  return Date.parse(
    id.replace(/^(....)(..)(..T..)(..)(..Z).*/, '$1-$2-$3:$4:$5'),
  );
}

export function isBackupId(text: string): boolean {
  return ID.test(text);
}

/** `<cluster>/<namespace>/<name>` in the store. */
export function appFolder({ cluster, namespace, name }: AppRef): string {
  return [cluster, namespace, name].map(folderName).join('/');
}

/** A name that is not safe on every file system is simplified, and a hash keeps it distinct. */
function folderName(name: string): string {
  if (/^[a-z0-9]([a-z0-9._-]{0,61}[a-z0-9])?$/.test(name)) return name;
  const words = name.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  const hash = createHash('sha256').update(name).digest('hex').slice(0, 8);
  return `${words.join('-').slice(0, 54)}_${hash}`;
}

export function backupPaths(backup: { id: string; app: AppRef }): {
  file: string;
  manifest: string;
} {
  const base = `${appFolder(backup.app)}/${backup.id}`;
  return { file: `${base}.snap.age`, manifest: `${base}.json` };
}

/** Undefined for a path that does not belong to a backup. */
export function parseBackupPath(
  path: string,
): { folder: string; id: string; isManifest: boolean } | undefined {
  const [, folder, id, extension] = PATH.exec(path) ?? [];
  if (!id || !isBackupId(id)) return undefined;
  return { folder, id, isManifest: extension === 'json' };
}

/** The manifest as it is stored: indented JSON, with a `mac` over all other fields. */
export function encodeManifest(
  manifest: BackupManifest,
  keys: Keyring,
): Buffer {
  const mac = keys.mac(canonicalJson(manifest), manifest.file.recipient);
  return Buffer.from(`${JSON.stringify({ ...manifest, mac }, null, 2)}\n`);
}

export type ManifestProblem = 'invalid' | 'newer-format' | 'unknown-key';

const count = z.number().nonnegative();
const timestamp = z.iso.datetime();
const sha256 = z.string().regex(/^[0-9a-f]{64}$/);

// Loose, so that a later release can add fields to format 1.
const storedManifest = z.looseObject({
  format: z.literal(1),
  id: z.string().regex(ID),
  app: z.object({
    cluster: z.string().min(1).max(253),
    namespace: z.string().min(1).max(63),
    name: z.string().min(1).max(253),
  }),
  setUid: z.string(),
  owners: z.array(z.string()),
  trigger: z.string(),
  createdAt: timestamp,
  verifiedAt: timestamp,
  consul: z.looseObject({ index: count, term: count }),
  snapshot: z.object({ bytes: count, sha256 }),
  file: z.object({
    bytes: count,
    sha256,
    recipient: z.string().regex(/^age1[a-z0-9]{58}$/),
  }),
  mac: sha256,
});

/** Accepts only a manifest that a holder of a configured key wrote for this path. */
export function decodeManifest(
  bytes: Buffer,
  path: string,
  keys: Keyring,
): BackupManifest | ManifestProblem {
  try {
    if (bytes.length > MAX_MANIFEST_BYTES) return 'invalid';
    const json = JSON.parse(bytes.toString('utf8'));
    if (Number.isInteger(json.format) && json.format > 1) return 'newer-format';
    const { recipient } = storedManifest.parse(json).file;
    if (!keys.has(recipient)) return 'unknown-key';
    const { mac, ...manifest } = json;
    const expected = keys.mac(canonicalJson(manifest), recipient);
    const isAuthentic = timingSafeEqual(
      Buffer.from(mac),
      Buffer.from(expected),
    );
    return isAuthentic && backupPaths(manifest).manifest === path
      ? manifest
      : 'invalid';
  } catch {
    return 'invalid';
  }
}

/** JSON with sorted keys, so that a reformatted manifest keeps its MAC. */
function canonicalJson(manifest: BackupManifest): string {
  return JSON.stringify(manifest, (_key, value) =>
    value && typeof value === 'object' && !Array.isArray(value)
      ? Object.fromEntries(
          Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)),
        )
      : value,
  );
}
