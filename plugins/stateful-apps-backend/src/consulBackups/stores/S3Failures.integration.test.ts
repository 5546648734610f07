import { TestDatabases } from '@backstage/backend-test-utils';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, RequestListener } from 'node:http';
import { runInThisContext } from 'node:vm';
import { streamOf } from '../../__testUtils__/snapshots';
import {
  NEW_BACKUP,
  StorageHarness,
} from '../repository/__testUtils__/StorageHarness';
import { S3BackupStore } from './S3BackupStore';

jest.setTimeout(60_000);

const databases = TestDatabases.create({ ids: ['SQLITE_3'] });

describe('the S3 store on a service that differs or hangs', () => {
  let answer: RequestListener;
  let store: S3BackupStore;
  const server = createServer((request, response) =>
    answer(request.resume(), response),
  );

  beforeAll(async () => {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    store = new S3BackupStore({
      bucketName: 'backups',
      bucketRootPath: '',
      client: {
        endpoint: `http://127.0.0.1:${server.address().port}`,
        region: 'us-east-1',
        forcePathStyle: true,
        credentials: { accessKeyId: 'test', secretAccessKey: 'test-only' },
      },
    });
  });
  afterAll(() => {
    server.close().closeAllConnections();
    StorageHarness.cleanUp();
  });

  const notFound = code => (_, response) =>
    response.writeHead(404).end(`<Error><Code>${code}</Code></Error>`);

  it('deletes a missing object, but not in a missing bucket', async () => {
    answer = notFound('NoSuchKey');
    await expect(store.delete('a')).resolves.toBeUndefined();
    answer = notFound('NoSuchBucket');
    await expect(store.delete('a')).rejects.toMatchObject({
      name: 'NoSuchBucket',
    });
  });

  it('sends a checksum to AWS_ENDPOINT_URL_S3, and fails a broken download without one', async () => {
    // The SDK is loaded outside Jest's sandbox, which has a copy of `process`.
    const env = jest.replaceProperty(runInThisContext('process'), 'env', {
      AWS_ENDPOINT_URL_S3: `http://127.0.0.1:${server.address().port}`,
    });
    const amazon = new S3BackupStore({
      bucketName: 'backups',
      bucketRootPath: '',
      client: {
        // If the variable were ignored, the test must not reach Amazon.
        requestHandler: {
          httpsAgent: { lookup: (host, _, done) => done(new Error(host)) },
        },
        region: 'us-east-1',
        credentials: { accessKeyId: 'test', secretAccessKey: 'test-only' },
      },
    });
    const sent = {};
    answer = ({ method, headers }, response) => {
      sent[method] = headers;
      if (method === 'PUT') response.end();
      else response.write('part');
    };
    try {
      await amazon.write('a', streamOf(randomBytes(99)));
      const download = amazon.read('a');
      await download.next();
      server.closeAllConnections();
      await expect(download.next()).rejects.toThrow('aborted');
    } finally {
      env.restore();
    }
    expect(sent.PUT).toHaveProperty('x-amz-checksum-crc32');
    expect(sent.GET).not.toHaveProperty('x-amz-checksum-mode');
  });

  it('aborts the parts in flight, and deletes them', async () => {
    const cancel = new AbortController();
    const deleted = [];
    answer = ({ method, url }, response) => {
      if (method === 'PUT') cancel.abort();
      else if (method === 'POST')
        response.end('<Result><UploadId>one</UploadId></Result>');
      else {
        deleted.push(url);
        response.writeHead(204).end();
      }
    };
    const content = streamOf(Buffer.alloc(20 << 20), 1 << 20);
    await expect(store.write('a', content, cancel)).rejects.toThrow(/abort/i);
    expect(deleted).toEqual([expect.stringContaining('uploadId=one')]);
  });

  it('ends a cancelled backup although the store never answers', async () => {
    const harness = await StorageHarness.create(
      await databases.init('SQLITE_3'),
    );
    const { repository } = await harness.start({}, store);
    const cancel = new AbortController();
    answer = () => cancel.abort(new Error('The backend stops.'));
    await expect(
      repository.save(NEW_BACKUP, streamOf(randomBytes(99)), cancel),
    ).rejects.toThrow('The backend stops.');
    expect(await harness.knex('backups').pluck('state')).toEqual(['deleting']);
  });
});
