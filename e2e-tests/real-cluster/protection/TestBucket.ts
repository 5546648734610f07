import { ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startChild, stopChild } from '../../../scripts/lib/children.mjs';
import { freePort } from '../../../scripts/lib/ports.mjs';
import { Skip } from '../Report';
import { shell } from '../shell';

/** An S3 bucket of SeaweedFS on this host, outside the cluster. It requires signed requests. */
export class TestBucket {
  private constructor(
    readonly url: string,
    readonly key: { accessKey: string; secretKey: string },
    /** Has the server's files, and is deleted with it. */
    readonly directory: string,
    private readonly server: ChildProcess,
  ) {}

  /** The server may not respond yet, and the bucket does not exist. */
  static async start(): Promise<TestBucket> {
    const host = process.env.BUCKET_HOST?.trim();
    if (!host) throw new Skip('BUCKET_HOST is not set.');
    await shell('weed', ['version']).catch(() => {
      throw new Skip("SeaweedFS's weed is not installed.");
    });
    const directory = await mkdtemp(join(tmpdir(), 'stateful-apps-bucket-'));
    const key = {
      accessKey: 'test',
      secretKey: randomBytes(16).toString('hex'),
    };
    const identities = [
      { name: 'test', credentials: [key], actions: ['Admin'] },
    ];
    await writeFile(join(directory, 's3.json'), JSON.stringify({ identities }));
    const ports: Record<string, number> = {};
    for (const part of ['master', 'volume', 'filer', 's3'])
      for (const name of [`${part}.port`, `${part}.port.grpc`])
        ports[name] = await freePort();
    const server = startChild(
      'weed',
      [
        ...['server', '-dir=.', '-ip=127.0.0.1', '-master.telemetry=false'],
        ...['-master.volumeSizeLimitMB=16', '-volume.max=20'],
        ...['-s3', '-s3.config=s3.json', `-s3.ip.bind=${host}`],
        '-s3.port.iceberg=0',
        ...Object.entries(ports).map(([name, port]) => `-${name}=${port}`),
      ],
      { cwd: directory, stdio: 'ignore' },
    );
    const url = `http://${host}:${ports['s3.port']}/dumps`;
    return new TestBucket(url, key, directory, server);
  }

  async stop(): Promise<void> {
    await stopChild(this.server);
    await rm(this.directory, { recursive: true });
  }
}
