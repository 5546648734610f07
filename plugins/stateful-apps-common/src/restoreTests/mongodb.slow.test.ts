import {
  cut,
  emptied,
  outcome,
  overwritten,
  Sandbox,
  Server,
  which,
} from './__testUtils__/Sandbox';
import { MONGODB } from './mongodb';

// npm's mongosh runs on Node.js.
const box = new Sandbox(MONGODB, {
  mongod: which('mongod'),
  mongosh: which('mongosh'),
  node: process.execPath,
});

const shell = (script: string) =>
  `mongosh --quiet "mongodb://$(echo "$RUN/m.sock" | sed 's,/,%2F,g')/app?directConnection=true" --eval '${script}'`;
const server = (options: string, fill = ''): Server => ({
  start: `mongod --dbpath "$DIR" --bind_ip "$RUN/m.sock" --nounixsocket --wiredTigerCacheSizeGB 0.25 \
    --logpath "$RUN/log" ${options}`,
  ping: 'grep -q "Waiting for connections" "$RUN/log" && rm "$RUN/log"',
  write: shell(`${fill}
    while (!db.hello().isWritablePrimary) sleep(100);
    for (;;) print(db.busy.insertOne({ v: "private" }, { writeConcern: { j: true } }).acknowledged);`),
});
const FILL = `db.kept.insertMany(Array.from({ length: 2000 }, (_, n) => ({ n, v: "private " + Math.random() })));
  db.createView("seen", "kept", []);
  db.createCollection("series", { timeseries: { timeField: "at" } });
  db.adminCommand({ fsync: 1 });`;
const LAYOUT = '--directoryperdb --wiredTigerDirectoryForIndexes';
const MEMBER = '--replSet app';
const KEPT = '$(ls -S app/collection/* | head -n 1)';

box.describe('MongoDB (requires mongod and mongosh)', () => {
  let dir: string;
  let written: number;
  beforeAll(async () => {
    dir = box.volume();
    box.sh(
      dir,
      `mkdir -p ~/.mongodb/mongosh; echo '{"enableTelemetry":false}' >~/.mongodb/mongosh/config`,
    );
    written = await box.crash(dir, server(LAYOUT, FILL));
  });

  it('passes copies of a standalone with directoryPerDB that was killed under writes', async () => {
    expect(
      await box.missedCopies(dir, server(LAYOUT), 'rows', 2000 + written),
    ).toEqual([]);
  });

  it("passes copies of a replica set's member, with the writes in its oplog", async () => {
    const initiate = `if (!db.hello().setName && !db.getSiblingDB("local").system.replset.findOne())
      rs.initiate({ _id: "app", members: [{ _id: 0, host: process.env.RUN + "/m.sock" }] });`;
    expect(
      await box.missedCopies(box.volume(), server(MEMBER, initiate), 'rows', 0),
    ).toEqual([]);
  });

  it.each([
    ['an empty directory', 'rm -r ./*', 'NoFiles'],
    ['no journal', 'rm -r journal', 'NoFiles'],
    ['an emptied collection', emptied(KEPT), 'Damaged'],
    ['a cut collection', cut(KEPT, 12288), 'Damaged'],
    ['changed bytes', overwritten(KEPT, 9000), 'Damaged'],
  ])('on %s', async (_, change, code) => {
    expect(await box.checkChanged(dir, change)).toEqual(outcome(code));
  });
});
