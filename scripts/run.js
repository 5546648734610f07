#!/usr/bin/env node
// Entry point of every root npm script. It needs only Node.js and npm, and uses
// old syntax so that unsupported Node.js versions can still print the error
// below.
const version = process.versions.node;

if (Number(version.split('.')[0]) < 18) {
  const advice = 'install Node.js 26 and try again.';
  process.stderr.write('Node.js ' + version + ' is too old: ' + advice + '\n');
  process.exitCode = 1;
} else {
  // A separate file, because old versions cannot parse import().
  require('./lib/importMain.js');
}
