import { resolve } from 'node:path';
import { inspect } from 'node:util';
import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { identityToRecipient } from 'age-encryption';
import { readBackupStore } from '../stores/readBackupStore';
import { testKey } from './__testUtils__/keys';
import { createBackupStorage } from './createBackupStorage';
import { Keyring } from './Keyring';

const KEY = testKey(1);
const configOf = backups => new ConfigReader({ statefulApps: { backups } });
const create = settings =>
  createBackupStorage({
    config: configOf({ keys: [KEY], ...settings }),
    logger: mockServices.logger.mock(),
  });

describe('statefulApps.backups.keys', () => {
  const file = `# created: 2026-03-01T12:00:00Z\n# public key: age1example\n${KEY}\n`;

  it.each([
    ['with spaces around it', [`  ${KEY}\n`]],
    ['in lower case', [KEY.toLowerCase()]],
    ['as a key file', [file]],
    ['as a key file with CRLF', [file.replaceAll('\n', '\r\n')]],
    ['as a key file folded into one line', [file.replaceAll('\n', ' ')]],
    ['after a key that is commented out', [`# ${testKey(2)}\n${KEY}`]],
    ['before another key in one file', [`${file}\n${testKey(2)}`]],
    ['as a string instead of a list', KEY],
  ])('accepts a key %s', async (_, keys) => {
    const keyring = await Keyring.fromConfig(configOf({ keys }));
    expect(keyring.recipient).toBe(await identityToRecipient(KEY));
  });

  it.each([
    [undefined, 'Create one with age-keygen'],
    [[], 'Create one with age-keygen'],
    [['# only a comment'], 'keys[0] contains no key'],
    [[{ key: KEY }], 'keys[0] contains no key'],
    [['age1qqqq'], 'keys[0] is a public key'],
    [[KEY.slice(16)], 'keys[0] is not an X25519 age identity'],
    [[KEY, KEY.slice(0, -1)], 'keys[1] is incomplete or mistyped'],
  ])('refuses invalid keys without quoting them (%#)', async (keys, text) => {
    const error = await create({ keys }).catch(e => e);
    expect(error.message).toContain(text);
    expect(inspect(error).toUpperCase()).not.toContain(KEY.slice(20, 40));
  });
});

describe('the other storage settings', () => {
  const s3 = { type: 'awsS3', bucketName: 'backups' };

  it.each([
    [{ retention: { last: 0 } }, 'retention.last is 0. Use a whole number'],
    [{ retention: { daily: -1 } }, 'retention.daily is -1'],
    [{ retention: { weekly: 1.5 } }, 'retention.weekly is 1.5'],
    [{ retention: { last: 'many' } }, 'retention.last'],
    [{ retention: { monthly: 6 } }, 'monthly is not a retention rule'],
    [{ retention: { adoptBefore: true } }, 'adoptBefore is true. Use a time'],
    [{ retention: { adoptBefore: '2026-02-30' } }, 'Use a timestamp'],
    [{ maxSnapshotMiB: 0 }, 'maxSnapshotMiB is 0'],
    [{ store: { type: 'gcs' } }, 'type is "gcs". Use local or awsS3'],
    [{ store: { bucketName: 'backups' } }, 'store.type to awsS3'],
    [{ store: { type: 'awsS3' } }, 'bucketName must be the name of a bucket'],
    [{ store: { ...s3, bucketName: 's3://a/b' } }, 'without s3:// or a path'],
    [{ store: { ...s3, endpoint: 'localhost:9000' } }, 'must be a URL'],
    [{ store: { ...s3, sse: 'yes' } }, 'sse must be aws:kms or AES256'],
    [{ store: { ...s3, credentials: { accessKeyId: 'a' } } }, 'secretAccess'],
  ])('refuses %j', (settings, text) =>
    expect(create(settings)).rejects.toThrow(text),
  );

  it('limits snapshots to 4 GiB by default', async () => {
    expect((await create({})).maxBytes).toBe(4 * 2 ** 30);
    expect((await create({ maxSnapshotMiB: '2' })).maxBytes).toBe(2 ** 21);
  });

  it.each([
    's3://bucket/consul',
    'file:///backups',
    '~/backups',
    '$BACKUP_DIR',
    './backups',
  ])('refuses the directory %s, and names where its backups are', directory => {
    const { store, error } = readBackupStore(
      configOf({ store: { directory } }),
    );
    expect(store.location).toBe(resolve(directory));
    expect(error).toContain('directory is not an absolute path');
    expect(error).toContain(store.location);
  });

  it.each([{}, { store: { type: 'local' } }, { store: { directory: '' } }])(
    'has no default store, but reads the former one: %j',
    async settings => {
      const { store, storeError } = await create(settings);
      expect(store.location).toBe(resolve('stateful-apps-backups'));
      expect(storeError).toContain('backups.store is not set');
      expect(storeError).toContain(store.location);
    },
  );

  it("accepts an absolute directory, or a module's store", async () => {
    const settings = { type: ' Local', directory: '/backups/ ' };
    const { store, error } = readBackupStore(configOf({ store: settings }));
    expect([store.location, error]).toEqual(['/backups', undefined]);
    const config = configOf({ keys: [KEY], store: { copyLocation: 'node' } });
    const storage = await createBackupStorage({ config, store });
    expect(storage.storeError).toBeUndefined();
    expect(storage.storeLocation.location).toBe('node');
  });
});
