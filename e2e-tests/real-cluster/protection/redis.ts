import assert from 'node:assert/strict';
import { chart } from '../disasters/charts';
import { OwnedApp } from '../disasters/OwnedApp';
import { assertNoPort, deleteCopy, followRecipe, openCopy } from './recipe';

const PASSWORD = 'for tests only';

/** A Redis with a password loses a key, and gets it back from a copy that no other pod can read. */
export async function keyBroughtBack(app: OwnedApp): Promise<void> {
  const live = (...command: string[]) =>
    app.kubectl(
      ...['exec', 'db-0', '--', 'env', `REDISCLI_AUTH=${PASSWORD}`],
      ...['redis-cli', '-e', ...command],
    );
  const follow = () =>
    followRecipe(app, 'Redis: bring back a key', {
      'data-directory': '/data',
      'primary-pod': 'db-0',
      key: 'a note',
    });
  await app.step('a key is deleted after a snapshot', async () => {
    const container = {
      image: 'redis:7',
      command: undefined,
      args: [
        ...['--appendonly', 'yes', '--appendfsync', 'always'],
        ...['--requirepass', PASSWORD],
      ],
      readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 3 },
    };
    await app.apply(chart({ replicas: 1 }, container));
    await app.ready();
    await live('set', 'a note', 'kept');
    await app.operate({ repair: 'snapshot-volumes', name: 'first' });
    await live('del', 'a note');
    await openCopy(app, 'first');
  });
  await app.step('it returns only with the password', async () => {
    await assert.rejects(follow(), /NOAUTH/);
    process.env.REDISCLI_AUTH = PASSWORD;
    await follow().finally(() => delete process.env.REDISCLI_AUTH);
    assert.equal(await live('get', 'a note'), 'kept');
  });
  await app.step('the copy has no open port', () => assertNoPort(app));
  await app.step("a damaged copy shows Redis's log", async () => {
    await app.kubectl(
      ...['exec', 'db-copy', '--', 'sh', '-ec'],
      'redis-cli -s /tmp/redis.sock shutdown; echo damaged > /data/appendonlydir/appendonly.aof.manifest',
    );
    await assert.rejects(follow(), /FATAL AOF MANIFEST/);
    await deleteCopy(app);
  });
}
