import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceSpecLink } from './replaceSpecLink.mjs';

test('packs a file and restores the symlink, also after a killed run', t => {
  const folder = fs.mkdtempSync(join(tmpdir(), 'spec-'));
  t.after(() => fs.rmSync(folder, { recursive: true }));
  const generated = join(folder, 'src/schema/generated');
  const link = join(folder, 'src/schema/openapi.yaml');
  fs.mkdirSync(generated, { recursive: true });
  fs.writeFileSync(join(generated, 'openapi.yaml'), 'complete');
  fs.symlinkSync('generated/openapi.yaml', link);

  replaceSpecLink(folder);
  const restore = replaceSpecLink(folder);
  assert.ok(fs.lstatSync(link).isFile());
  assert.equal(fs.readFileSync(link, 'utf8'), 'complete');

  restore();
  assert.equal(fs.readlinkSync(link), 'generated/openapi.yaml');
});
