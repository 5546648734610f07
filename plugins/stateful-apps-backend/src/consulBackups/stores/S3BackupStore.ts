import { Readable } from 'node:stream';
import {
  AbortMultipartUploadCommand,
  DeleteObjectCommand,
  GetObjectCommand,
  ListMultipartUploadsCommand,
  paginateListObjectsV2,
  S3Client,
  S3ClientConfig,
} from '@aws-sdk/client-s3';
import { Upload } from '@aws-sdk/lib-storage';
import { NotFoundError } from '@backstage/errors';
import { isOutsideCluster } from '@stateful-apps/backstage-plugin-common/internal';
import { BackupStore } from '@stateful-apps/backstage-plugin-node';

/** S3 allows 10,000 parts, so this size limits a file to 78 GiB. */
const PART_BYTES = 8 * 1024 * 1024;

/** How long a cancelled write tries to delete its parts. `deleteIncomplete` gets what remains. */
const CLEANUP_MS = 3_000;

const SNAPSHOT_KEY = /\/(\d{8}T\d{6}Z)-[0-9a-f]+\.snap\.age$/;

export interface S3StoreOptions {
  bucketName: string;
  /** Without slashes at its ends. */
  bucketRootPath: string;
  sse?: 'aws:kms' | 'AES256';
  client: S3ClientConfig;
}

/** Stores backups in a bucket of Amazon S3 or of a compatible service. */
export class S3BackupStore implements BackupStore {
  readonly location: string;
  readonly copyLocation?: 'remote';
  readonly #client: S3Client;
  readonly #bucket: string;
  readonly #prefix: string;
  readonly #sse: S3StoreOptions['sse'];

  constructor({ bucketName, bucketRootPath, sse, client }: S3StoreOptions) {
    this.#bucket = bucketName;
    this.#prefix = bucketRootPath && `${bucketRootPath}/`;
    this.#sse = sse;
    this.location = `s3://${bucketName}/${this.#prefix}`;
    // Without an endpoint, the SDK takes one from these variables.
    const { AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL } = process.env;
    const endpoint = client.endpoint || AWS_ENDPOINT_URL_S3 || AWS_ENDPOINT_URL;
    if (isOutsideCluster(endpoint?.toString())) this.copyLocation = 'remote';
    this.#client = new S3Client({
      customUserAgent: 'backstage-stateful-apps',
      requestHandler: { connectionTimeout: 10_000, socketTimeout: 120_000 },
      // Some compatible services reject the SDK's default checksums. Every file is read back anyway.
      ...(client.endpoint && { requestChecksumCalculation: 'WHEN_REQUIRED' }),
      // In SDKs from before July 2026, a validated download that breaks never ends. SHA-256 verifies each snapshot.
      responseChecksumValidation: 'WHEN_REQUIRED',
      ...client,
    });
  }

  async write(
    path: string,
    content: AsyncIterable<Uint8Array>,
    { signal }: { signal?: AbortSignal } = {},
  ): Promise<void> {
    // Upload.abort() returns while requests are still running. Failing the
    // body instead makes the upload delete its parts before it rejects.
    async function* untilAborted() {
      for await (const chunk of content) {
        signal?.throwIfAborted();
        yield chunk;
      }
    }
    await new Upload({
      client: signal ? this.#abortable(signal) : this.#client,
      params: {
        ...this.#object(path),
        Body: Readable.from(untilAborted(), { objectMode: false }),
        ServerSideEncryption: this.#sse,
      },
      partSize: PART_BYTES,
      queueSize: 2,
    }).done();
  }

  async *read(
    path: string,
    { signal }: { signal?: AbortSignal } = {},
  ): AsyncGenerator<Uint8Array> {
    try {
      const { Body } = await this.#client.send(
        new GetObjectCommand(this.#object(path)),
        { abortSignal: signal },
      );
      yield* Body as Readable;
    } catch (error) {
      if ((error as Error).name !== 'NoSuchKey') throw error;
      throw new NotFoundError(`${path} does not exist`);
    }
  }

  async *list(): AsyncGenerator<string> {
    const pages = paginateListObjectsV2(
      { client: this.#client },
      { Bucket: this.#bucket, Prefix: this.#prefix },
    );
    for await (const { Contents = [] } of pages) {
      for (const { Key } of Contents) yield Key!.slice(this.#prefix.length);
    }
  }

  async delete(path: string): Promise<void> {
    try {
      await this.#client.send(new DeleteObjectCommand(this.#object(path)));
    } catch (error) {
      // Unlike S3, Google Cloud Storage reports that the object is missing.
      if ((error as Error).name !== 'NoSuchKey') throw error;
    }
  }

  /** Reads one page of up to 1,000 uploads. The next call continues with the rest. */
  async deleteIncomplete(before: Date): Promise<void> {
    const Bucket = this.#bucket;
    const { Uploads = [] } = await this.#client.send(
      new ListMultipartUploadsCommand({ Bucket, Prefix: this.#prefix }),
    );
    // Not every service reports when an upload began, but a backup's ID has that time.
    const cutoff = before.toISOString().replace(/[-:]|\.\d+/g, '');
    for (const { Key = '', UploadId } of Uploads) {
      // Other programs can use the same bucket.
      const [, startedAt] = SNAPSHOT_KEY.exec(Key) ?? [];
      if (startedAt && startedAt < cutoff) {
        await this.#client.send(
          new AbortMultipartUploadCommand({ Bucket, Key, UploadId }),
        );
      }
    }
  }

  /** A client whose requests end with `signal`. `Upload` passes no signal to its requests. */
  #abortable(signal: AbortSignal): S3Client {
    const client = this.#client;
    const send = (command: Parameters<S3Client['send']>[0]) => {
      const isCleanup = command instanceof AbortMultipartUploadCommand;
      return client.send(command, {
        abortSignal:
          isCleanup && signal.aborted
            ? AbortSignal.timeout(CLEANUP_MS)
            : signal,
      });
    };
    return Object.assign(Object.create(client), { send });
  }

  #object(path: string): { Bucket: string; Key: string } {
    return { Bucket: this.#bucket, Key: this.#prefix + path };
  }
}
