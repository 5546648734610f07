import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles, readJson, readText } from './system.mjs';

/** Holds the checksum of each template as it was installed, to detect edits. */
const RECORD = 'templates/.stateful-apps.json';

/** `spec.owner`, which users are expected to set. An upgrade keeps it. */
const OWNER = /^ {2}owner: .*/m;

const ownerIn = (file, text) =>
  file === 'template.yaml' ? OWNER.exec(text ?? '')?.[0] : undefined;

function checksum(folder, files) {
  const hash = createHash('sha256');
  for (const file of files) {
    const text = readText(join(folder, file))?.replaceAll('\r\n', '\n') ?? '';
    hash.update(`${file}\0${text.replace(ownerIn(file, text) ?? '', '')}\0`);
  }
  return hash.digest('hex');
}

/**
 * Copies new templates and upgrades unedited ones. An edited template is kept
 * whole, because its files depend on each other, and a deleted one stays deleted.
 */
export function planTemplates(plan, source) {
  const recordFile = join(plan.root, RECORD);
  const before = existsSync(recordFile) ? readJson(recordFile) : {};
  const record = { ...before };
  for (const name of readdirSync(join(source, 'templates')).sort()) {
    const from = join(source, 'templates', name);
    const to = join(plan.root, 'templates', name);
    const files = listFiles(from);
    const wanted = { files: files.join(' '), checksum: checksum(from, files) };
    const installed = before[name];
    const matches = it =>
      it && checksum(to, it.files.split(' ')) === it.checksum;
    // The user may have added a file whose name the new version also has.
    const isAdded = file =>
      !installed.files.split(' ').includes(file) && existsSync(join(to, file));
    const isUnedited = () => matches(installed) && !files.some(isAdded);
    if (matches(wanted)) {
      record[name] = wanted;
    } else if (existsSync(to) ? isUnedited() : !installed) {
      for (const file of files) {
        const owner = ownerIn(file, readText(join(to, file)));
        const text = readText(join(from, file));
        plan.write(
          `templates/${name}/${file}`,
          text.replace(OWNER, own => owner ?? own),
        );
      }
      record[name] = wanted;
    } else if (existsSync(to) && installed?.checksum !== wanted.checksum) {
      plan.manualSteps.push(
        `templates/${name} was not upgraded, because it may have your edits. Merge the new version:\n\n  diff -ru templates/${name} dist-packages/templates/${name}`,
      );
    }
  }
  if (JSON.stringify(record) !== JSON.stringify(before)) {
    plan.write(RECORD, `${JSON.stringify(record, null, 2)}\n`);
  }
}
