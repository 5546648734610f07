#!/usr/bin/env node
// Connects a cluster to the Backstage repository of the current directory.
// `npm run pack` copies this file to dist-packages, and bundles connect/ for it.
import { main } from './connect/main.mjs';

process.exitCode = await main(process.argv.slice(2));
