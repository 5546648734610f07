#!/usr/bin/env node
// Installs or upgrades the plugins in the Backstage repository of the current
// directory. `npm run pack` copies this file and install/ to dist-packages, so
// they may import only each other and Node.js.
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { main } from './install/main.mjs';

process.exitCode = await main(
  process.argv.slice(2),
  dirname(fileURLToPath(import.meta.url)),
);
