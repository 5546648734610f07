#!/usr/bin/env node
// Connects a cluster to the Backstage repository of the current directory.
// `npm run pack` copies this file and connect/ to dist-packages, so they may
// import only each other, install/ and Node.js.
import { main } from './connect/main.mjs';

process.exitCode = await main(process.argv.slice(2));
