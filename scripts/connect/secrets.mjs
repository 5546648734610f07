import { createHash, randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { generateX25519Identity } from 'age-encryption';
import { InstallError, readText } from '../install/system.mjs';
import { CHOICES_FILE, FOLDER, slugOf } from './choices.mjs';

export const SECRETS_FILE = `${FOLDER}/secrets.env`;

/**
 * An assignment that means the same to `parseEnv` and to the shell that starts
 * the backend. `parseEnv` alone reports no error: it reads `a#b` as `a`, and `$b` literally.
 */
const ASSIGNMENT =
  /^([ \t\uFEFF]*(?:export[ \t]+)?)(\w+)=('[^']*'|"[^"$`\\]*"|[\w+/=.,:@%-]*)(?=[ \t]+#|[ \t]*$)/gm;

export const clusterVariable = (cluster, suffix) =>
  `STATEFUL_APPS_${slugOf(cluster)}_${suffix}`
    .toUpperCase()
    .replaceAll('-', '_');

export const tokenVariable = (cluster, account) =>
  clusterVariable(cluster, `${account}_token`);

/** Refuses any other form, because a key that goes unread would be generated, and replace the existing one. */
function parseSecrets(text) {
  const lines = text
    .replace(ASSIGNMENT, assignment => assignment.replace(/.+/g, ''))
    .split('\n');
  const at = lines.findIndex(line => !/^\s*(#|$)/.test(line));
  if (at >= 0) {
    // The rest of the line may be a secret.
    const name = /\bSTATEFUL_APPS_[A-Z\d_]+(?=\s*=)/.exec(lines[at])?.[0];
    throw new InstallError(
      `Line ${at + 1} of ${SECRETS_FILE}${name ? `, with ${name},` : ''} must have the form NAME=value or NAME='value', without variables or commands. Nothing was changed. To take a value from elsewhere, remove the line and export the variable.`,
    );
  }
  return Object.fromEntries(
    [...text.matchAll(ASSIGNMENT)].map(([, , name, word]) => [
      name,
      parseEnv(`value=${word}\n`).value,
    ]),
  );
}

/** The variables in the secrets file that have a value. */
export function readSecrets(root) {
  const found = parseSecrets(readText(join(root, SECRETS_FILE)) ?? '');
  return Object.fromEntries(Object.entries(found).filter(([, value]) => value));
}

/** Sets variables in the text of the secrets file, and keeps everything else, including comments. */
export function withSecrets(text, secrets) {
  const found = parseSecrets(text);
  const changed = text.replace(ASSIGNMENT, (all, start, name) =>
    Object.hasOwn(secrets, name) && secrets[name] !== found[name]
      ? `${start}${name}=${secrets[name]}`
      : all,
  );
  const added = Object.entries(secrets)
    .filter(([name]) => !Object.hasOwn(found, name))
    .map(([name, value]) => `${name}=${value}\n`);
  return changed.replace(/(?<=[^\n])$/, '\n') + added.join('');
}

/** The key of each feature. Variables with a further `_OLD…` only decrypt. */
const KEYS = {
  repair: {
    variable: 'STATEFUL_APPS_BACKUP_KEY',
    generate: () => randomBytes(32).toString('base64'),
  },
  backups: {
    variable: 'STATEFUL_APPS_AGE_KEY',
    generate: generateX25519Identity,
  },
};

export const fingerprint = text =>
  createHash('sha256').update(text).digest('hex').slice(0, 16);

/**
 * Finds the backup keys, and generates those that never existed.
 *
 * @param known - the variables of the environment and the secrets file.
 * @param recorded - for each feature, the fingerprints of its keys by variable.
 * @param features - the features that need a key.
 * @returns the new secrets, the new record, and an error if a recorded key is missing.
 */
export async function planKeys(known, recorded = {}, features) {
  const [generated, keys, missing] = [{}, {}, []];
  for (const [feature, { variable, generate }] of Object.entries(KEYS)) {
    const before = Object.entries(recorded[feature] ?? {});
    if (before.length === 0 && !features.includes(feature)) continue;
    const older = Object.keys(known)
      .filter(name => name.startsWith(`${variable}_OLD`))
      .sort();
    const valueOf = name => generated[name] ?? known[name]?.trim();
    if (!valueOf(variable)) {
      // After a rotation, the old key is present under another name.
      const isRotating = older.length > 0;
      if (before.length === 0 || isRotating)
        generated[variable] = await generate();
    }
    const found = [variable, ...older]
      .filter(valueOf)
      .map(name => [name, fingerprint(valueOf(name))]);
    const lost = before.filter(
      ([, it]) => !found.some(([, now]) => now === it),
    );
    missing.push(...lost.map(([name, it]) => `${name} (fingerprint ${it})`));
    keys[feature] = Object.fromEntries(lost.length > 0 ? before : found);
  }
  const error =
    missing.length === 0
      ? undefined
      : new InstallError(
          `A backup key is missing or has changed: ${missing.join(', ')}. Existing backups cannot be read without it, so nothing was changed. Put the key in ${SECRETS_FILE} or in the environment. If no backup needs it any more, remove its line from "keys" in ${CHOICES_FILE}.`,
        );
  return { generated, keys, error };
}
