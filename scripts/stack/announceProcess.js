// Loaded into the backend. Backstage's development server outlives a backend
// that is killed, for example for lack of memory, and does not report it.
process.stdout.write(`backend process ${process.pid}\n`);
