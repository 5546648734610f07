import { Config } from '@backstage/config';
import { DefaultAwsCredentialsManager } from '@backstage/integration-aws-node';
import { BackupStore } from '@stateful-apps/backstage-plugin-node';
import { existsSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, isAbsolute } from 'node:path';
import { LocalBackupStore } from './LocalBackupStore';
import { S3BackupStore } from './S3BackupStore';

export { LocalBackupStore };

const KEY = 'statefulApps.backups.store';

/** Where 0.9.0 and earlier stored backups if no directory was set. */
const FORMER_DEFAULT = 'stateful-apps-backups';

/** The file systems that end with their container or host, by `statfs` type. */
const EPHEMERAL = new Map([
  [0x794c7630, 'overlayfs'],
  [0x01021994, 'tmpfs'],
  [0x858458f6, 'ramfs'],
]);

/** The name of a directory's file system, if it is ephemeral. The directory need not exist yet. */
function ephemeralType(directory: string): string | undefined {
  return existsSync(directory)
    ? EPHEMERAL.get(statfsSync(directory).type)
    : ephemeralType(dirname(directory));
}

function whyNotPersistent(directory: string | undefined): string | undefined {
  if (!directory) return `${KEY} is not set`;
  if (!isAbsolute(directory)) return `${KEY}.directory is not an absolute path`;
  const type = ephemeralType(directory);
  // A developer's whole checkout can be in a container.
  const isUsual =
    ['development', 'test'].includes(process.env.NODE_ENV ?? '') &&
    [process.cwd(), tmpdir()].some(it => ephemeralType(it) === type);
  return type && !isUsual
    ? `${KEY}.directory is on ${type}, which is lost with the container`
    : undefined;
}

/**
 * The store of `statefulApps.backups.store`. Without a bucket or a persistent
 * directory, `error` is set, and `store` is where earlier releases put backups.
 */
export function readBackupStore(config: Config): {
  store: BackupStore;
  error?: string;
} {
  const type = optionalText(config, 'type') ?? 'local';
  if (type.toLowerCase() === 'awss3') return { store: readS3Store(config) };
  if (type.toLowerCase() !== 'local') {
    throw new Error(
      `${KEY}.type is ${JSON.stringify(type)}. Use local or awsS3.`,
    );
  }
  if (config.has(`${KEY}.bucketName`)) {
    throw new Error(
      `${KEY}.bucketName is set, but the store is a local directory. Set ${KEY}.type to awsS3.`,
    );
  }
  const directory = optionalText(config, 'directory');
  const store = new LocalBackupStore(directory ?? FORMER_DEFAULT);
  const cause = whyNotPersistent(directory);
  if (!cause) return { store };
  return {
    store,
    error: `No backups are taken, because ${cause}. Before you redeploy, copy any backups in ${store.location} to persistent storage. Then set ${KEY}.directory to its absolute path, or set ${KEY}.type to awsS3 for a bucket. See dist-packages/docs/backup-restore.md#set-up-backups.`,
  };
}

function readS3Store(config: Config): S3BackupStore {
  const bucketName = optionalText(config, 'bucketName');
  if (!bucketName || /[/\s]/.test(bucketName)) {
    throw new Error(
      `${KEY}.bucketName must be the name of a bucket, without s3:// or a path. Put a path in ${KEY}.bucketRootPath.`,
    );
  }
  const sse = optionalText(config, 'sse');
  if (sse !== undefined && sse !== 'aws:kms' && sse !== 'AES256') {
    throw new Error(`${KEY}.sse must be aws:kms or AES256.`);
  }
  const endpoint = optionalText(config, 'endpoint');
  if (endpoint && !(/^https?:\/\//i.test(endpoint) && URL.canParse(endpoint))) {
    throw new Error(
      `${KEY}.endpoint must be a URL that starts with https:// or http://.`,
    );
  }
  const rootPath = optionalText(config, 'bucketRootPath') ?? '';
  return new S3BackupStore({
    bucketName,
    bucketRootPath: rootPath.split('/').filter(Boolean).join('/'),
    sse,
    client: {
      endpoint,
      // Compatible services ignore the region, but the SDK requires one.
      region: optionalText(config, 'region') ?? (endpoint && 'us-east-1'),
      forcePathStyle: config.getOptionalBoolean(`${KEY}.s3ForcePathStyle`),
      maxAttempts: config.getOptionalNumber(`${KEY}.maxAttempts`) ?? 3,
      credentials: readS3Credentials(config),
    },
  });
}

function readS3Credentials(config: Config) {
  if (config.has(`${KEY}.credentials`)) {
    const text = (name: string) =>
      config.getString(`${KEY}.credentials.${name}`).trim();
    return {
      accessKeyId: text('accessKeyId'),
      secretAccessKey: text('secretAccessKey'),
    };
  }
  const accountId = optionalText(config, 'accountId');
  const manager = DefaultAwsCredentialsManager.fromConfig(config);
  // Resolved on first use, so that the backend starts while AWS is unreachable.
  return async () => {
    const provider = await manager.getCredentialProvider({ accountId });
    return provider.sdkCredentialProvider();
  };
}

function optionalText(config: Config, name: string): string | undefined {
  if (config.getOptional(`${KEY}.${name}`) === '') return undefined;
  return config.getOptionalString(`${KEY}.${name}`)?.trim() || undefined;
}
