import { ConfigReader } from '@backstage/config';
import { statfsSync } from 'node:fs';
import { readBackupStore } from './readBackupStore';

jest.mock('node:fs', () => ({
  ...jest.requireActual('node:fs'),
  statfsSync: jest.fn(),
}));

const read = store =>
  readBackupStore(new ConfigReader({ statefulApps: { backups: { store } } }));

it.each([
  ['production', 0x794c7630, expect.stringContaining('is on overlayfs')],
  ['production', 0x01021994, expect.stringContaining('is on tmpfs')],
  ['production', 0xef53, undefined],
  ['development', 0x794c7630, undefined],
])(
  'in %s, judges a directory that does not exist yet by the file system %d',
  (mode, type, error) => {
    jest.mocked(statfsSync).mockReturnValue({ type } as any);
    const env = jest.replaceProperty(process, 'env', { NODE_ENV: mode } as any);
    expect(read({ directory: '/var/backups/not/yet' }).error).toEqual(error);
    env.restore();
  },
);

it.each([
  [undefined, 'remote'],
  ['https://s3.example.com', 'remote'],
  ['http://minio:9000', undefined],
  ['http://minio.minio:9000', undefined],
  ['http://10.0.0.7:9000', undefined],
  ['http://minio.store.svc.cluster.local', undefined],
])('takes the endpoint %s for %s', (endpoint, location) => {
  const { store } = read({ type: 'awsS3', bucketName: 'backups', endpoint });
  expect(store.copyLocation).toBe(location);
});

it("does not know where a directory is, or a Service in the SDK's variable", () => {
  const env = jest.replaceProperty(process, 'env', {
    AWS_ENDPOINT_URL_S3: 'http://minio:9000',
  } as any);
  for (const store of [{}, { type: 'awsS3', bucketName: 'backups' }])
    expect(read(store).store.copyLocation).toBeUndefined();
  env.restore();
});
