import { ImageTraits } from '../../model';
import { TemplateContainer } from './templateContainer';

/** The traits that a container's settings can change. */
export type Role = Pick<
  ImageTraits,
  | 'dataDirectories'
  | 'replication'
  | 'hidesParentMount'
  | 'restartNote'
  | 'isCertain'
  | 'volumes'
  | 'hasShards'
  | 'savesNothing'
>;

export const NO_DATA: Role = {
  dataDirectories: [],
  replication: 'independent',
};

/** The first of these env variables or flags that has a literal value. */
export function setting(
  { env, words }: TemplateContainer,
  ...names: string[]
): string | undefined {
  return names
    .map(name => {
      const at = words.indexOf(name);
      if (name.startsWith('-') && at >= 0) return words[at + 1];
      return (
        words.find(it => it.startsWith(`${name}=`))?.slice(name.length + 1) ??
        env.get(name)
      );
    })
    .find(value => value !== undefined);
}

export function isBitnami({ image, env }: TemplateContainer): boolean {
  return /(?:^|\/)bitnami[^/]*\//.test(image) || env.has('BITNAMI_DEBUG');
}

export function searchRole(container: TemplateContainer): Role | false {
  if (setting(container, 'node.master') === 'false')
    return { replication: undefined };
  const roles = setting(
    container,
    'node.roles',
    'ELASTICSEARCH_NODE_ROLES',
    'OPENSEARCH_NODE_ROLES',
  );
  if (roles === undefined || /master|cluster_manager|\$/.test(roles))
    return false;
  return roles.includes('data') ? { replication: undefined } : NO_DATA;
}

/** From 18, Docker's image has a data directory per major version, below its `VOLUME`. */
export function postgresLayout(container: TemplateContainer): Role | false {
  if (isBitnami(container)) return false;
  const major = Number(
    /(?:^|\/)(?:postg(?:res|is):|pgvector:[\d.-]*pg)(\d+)/.exec(
      container.image,
    )?.[1],
  );
  const isMoved = container.env.has('PGDATA');
  if (!major) return !isMoved && { isCertain: undefined };
  if (major < 18)
    return {
      volumes: ['/var/lib/postgresql/data'],
      ...(!isMoved && { hidesParentMount: true }),
    };
  return {
    volumes: ['/var/lib/postgresql'],
    ...(!isMoved && {
      dataDirectories: [`/var/lib/postgresql/${major}/docker`],
    }),
  };
}

export function redisRole(container: TemplateContainer): Role {
  const { name, wordPointers } = container;
  // Redis joins its arguments, so a flag and its value can be one word. The last value counts.
  const words = container.words.flatMap(it => it.split(/ +/));
  const flag = (key: string) =>
    words.includes(key)
      ? (words[words.lastIndexOf(key) + 1]
          ?.replace(/["']/g, '')
          .toLowerCase() ?? '')
      : undefined;
  const hasShards =
    words.some(it => it.startsWith('--cluster-enabled')) &&
    flag('--cluster-enabled') !== 'no';
  const isVoter =
    hasShards ||
    [name, ...words].some(it => /^(?:--|redis-|valkey-)?sentinel$/.test(it));
  // A script may pass the flag to only some of the pods.
  const isFollower = wordPointers && (flag('--replicaof') ?? flag('--slaveof'));
  const hasConfigFile =
    words.some(it => it.endsWith('.conf')) || isBitnami(container);
  const appendOnly = flag('--appendonly') ?? (hasConfigFile ? 'unknown' : 'no');
  const isSaveOff = /^(?:--|;?$)/.test(flag('--save') ?? 'default');
  // A script can pass a config file that the container's words do not name.
  const isUnread =
    hasConfigFile || container.mountPaths.some(it => /^\/etc\b|conf/.test(it));
  const isSaving = appendOnly === 'yes' || (flag('--save') && !isSaveOff);
  return {
    ...(isFollower && { replication: 'follower' }),
    ...(isVoter && { replication: 'quorum' }),
    ...(hasShards && { hasShards }),
    ...(isSaveOff && appendOnly === 'no'
      ? { savesNothing: true }
      : isUnread && !isSaving && { maySaveNothing: true }),
  };
}

/** ZooKeeper keeps its transaction log apart from its snapshots, and needs both. */
export function zooKeeperLayout(container: TemplateContainer): Role | false {
  if (isBitnami(container)) return false;
  if (container.imageName === 'cp-zookeeper') {
    const volumes = ['/var/lib/zookeeper/data', '/var/lib/zookeeper/log'];
    return { volumes, dataDirectories: volumes };
  }
  const dataDirectories = [
    setting(container, 'ZOO_DATA_DIR') ?? '/data',
    setting(container, 'ZOO_DATA_LOG_DIR') ?? '/datalog',
  ];
  return (
    dataDirectories.every(it => /^\/[\w./-]{0,255}$/.test(it)) && {
      dataDirectories,
      volumes: ['/data', '/datalog'],
    }
  );
}

export function kafkaRole(container: TemplateContainer): Role {
  const { env, image, imageName } = container;
  const isBroker =
    setting(container, 'KAFKA_PROCESS_ROLES', 'KAFKA_CFG_PROCESS_ROLES') ===
      'broker' ||
    [...env.keys()].some(key => key.endsWith('_ZOOKEEPER_CONNECT'));
  // Any setting in the environment replaces the image's own file, and with it that file's directory.
  const temporary = env.has('KAFKA_PROCESS_ROLES')
    ? '/tmp/kafka-logs'
    : '/tmp/kraft-combined-logs';
  const directory =
    imageName === 'cp-kafka'
      ? '/var/lib/kafka/data'
      : image.includes('apache/kafka') && temporary;
  return {
    ...(isBroker && { replication: undefined }),
    ...(directory && { volumes: ['/var/lib/kafka/data'] }),
    ...(directory &&
      !env.has('KAFKA_LOG_DIRS') &&
      !env.has('KAFKA_LOG_DIR') && { dataDirectories: [directory] }),
  };
}

export function galeraRole({ words }: TemplateContainer): Role | false {
  return (
    words.some(it => it.startsWith('--wsrep')) && { replication: 'quorum' }
  );
}
