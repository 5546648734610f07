import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { InstallError, readText } from '../install/system.mjs';
import { configChecksum } from './backstage.mjs';
import { CHOICES_FILE, FOLDER, slugOf } from './choices.mjs';
import { CONFIG_FILE } from './configFiles.mjs';
import { SECRETS_FILE, withSecrets } from './secrets.mjs';
import { toComment, toYaml } from './toYaml.mjs';

const CONFIG_HEADER = `Written by connect.mjs, from ${CHOICES_FILE}.
If you edit this file, connect stops updating it. Put your settings in
app-config.yaml, whose statefulApps keys win over these.
The variables are in ${SECRETS_FILE}.`;

const SECRETS_HEADER =
  '# Tokens and backup keys. Keep a copy of the keys: backups are unreadable without them.\n';

/** Also matches the temporary file. */
const IGNORED = `${SECRETS_FILE}*`;

/** Refuses to put secrets in a file that Git tracks, because ignoring it would have no effect. */
export function requireUntracked(root) {
  const args = ['ls-files', '--error-unmatch', '--', SECRETS_FILE];
  if (spawnSync('git', args, { cwd: root }).status !== 0) return;
  throw new InstallError(
    `Git tracks ${SECRETS_FILE}, so nothing was changed. Run "git rm --cached ${SECRETS_FILE}", and rotate the secrets that were committed.`,
  );
}

/** Replaces a file in one step, so that a crash or a full disk cannot cost a key. */
function replaceFile(path, text, mode) {
  mkdirSync(dirname(path), { recursive: true });
  const file = existsSync(path) ? realpathSync(path) : path;
  const temporary = `${file}.tmp`;
  rmSync(temporary, { force: true });
  writeFileSync(temporary, text, { mode, flush: true });
  renameSync(temporary, file);
}

/** Saves what differs, and returns the paths that it wrote. */
export function saveFiles(
  root,
  { cluster, all, manifests, config, secrets, dockerfiles },
) {
  const written = [];
  const save = (path, change, mode) => {
    const before = readText(join(root, path));
    const after = change(before);
    if (after === undefined || after === before?.replaceAll('\r', '')) return;
    if (after === before) return;
    replaceFile(join(root, path), after, mode);
    written.push(path);
  };
  const ignore = text =>
    text.split(/\r?\n/).includes(IGNORED)
      ? text
      : `${text.replace(/(?<=[^\n])$/, '\n')}${IGNORED}\n`;
  save('.gitignore', (text = '') => ignore(text));
  save('.dockerignore', text => (text === undefined ? text : ignore(text)));

  // The keys come before their fingerprints, which would otherwise block the next run.
  save(
    SECRETS_FILE,
    (text = SECRETS_HEADER) => withSecrets(text, secrets),
    0o600,
  );
  chmodSync(join(root, SECRETS_FILE), 0o600);

  save(`${FOLDER}/manifests/${slugOf(cluster)}.yaml`, () => manifests);
  const configText = config && toComment(CONFIG_HEADER) + toYaml(config);
  save(CONFIG_FILE, () => configText);
  if (all.dockerfile)
    dockerfiles.forEach(({ path, text }) => save(path, () => text));
  const choices = {
    ...all,
    ...(configText && { configChecksum: configChecksum(configText) }),
  };
  save(CHOICES_FILE, text => {
    // A formatter may have laid the file out differently.
    const isSame =
      text &&
      JSON.stringify(JSON.parse(text.trim())) === JSON.stringify(choices);
    return isSame ? text : `${JSON.stringify(choices, null, 2)}\n`;
  });
  return written;
}
