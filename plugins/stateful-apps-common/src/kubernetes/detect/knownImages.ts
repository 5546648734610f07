import {
  galeraRole,
  isBitnami,
  kafkaRole,
  NO_DATA,
  postgresLayout,
  redisRole,
  Role,
  searchRole,
  setting,
  zooKeeperLayout,
} from './imageSettings';
import { TemplateContainer } from './templateContainer';

interface KnownImage extends Role {
  hasOwnPrimary?: true;
  name: string;
  /** The last part of each image's path. */
  images: string[];
  /** The data directory of Bitnami's build. */
  bitnami?: string;
  /** The env variables and flags that move the data directory. */
  movedBy?: string[];
  /** What the container's settings change. */
  refine?(container: TemplateContainer): Role | false;
}

/** A missing fact is unknown, and is then inferred from the pod as for any other image. */
export const KNOWN_IMAGES: readonly KnownImage[] = [
  {
    name: 'PostgreSQL',
    images: ['postgres', 'postgresql', 'pgvector', 'postgis'],
    dataDirectories: ['/var/lib/postgresql/data'],
    bitnami: '/bitnami/postgresql',
    movedBy: ['PGDATA'],
    replication: 'primary',
    refine: postgresLayout,
  },
  {
    name: 'PostgreSQL',
    images: ['postgresql-repmgr'],
    movedBy: ['PGDATA'],
    replication: 'follower',
    hasOwnPrimary: true,
  },
  {
    name: 'MySQL',
    images: ['mysql'],
    volumes: ['/var/lib/mysql'],
    dataDirectories: ['/var/lib/mysql'],
    bitnami: '/bitnami/mysql',
    movedBy: ['--datadir'],
    replication: 'primary',
  },
  {
    name: 'MariaDB',
    images: ['mariadb'],
    volumes: ['/var/lib/mysql'],
    dataDirectories: ['/var/lib/mysql'],
    bitnami: '/bitnami/mariadb',
    refine: galeraRole,
    movedBy: ['--datadir'],
    replication: 'primary',
  },
  {
    name: 'MariaDB Galera',
    images: ['mariadb-galera'],
    bitnami: '/bitnami/mariadb',
    replication: 'quorum',
  },
  {
    name: 'MongoDB',
    images: ['mongo', 'mongodb'],
    volumes: ['/data/db'],
    dataDirectories: ['/data/db'],
    bitnami: '/bitnami/mongodb',
    movedBy: ['--dbpath'],
    refine: it =>
      setting(it, 'MONGODB_REPLICA_SET_MODE') === 'arbiter'
        ? { dataDirectories: [], replication: 'quorum' }
        : setting(it, '--replSet', 'MONGODB_REPLICA_SET_NAME') !==
            undefined && { replication: 'quorum' },
  },
  {
    name: 'Redis',
    images: ['redis'],
    dataDirectories: ['/data'],
    bitnami: '/data',
    movedBy: ['--dir'],
    replication: 'primary',
    refine: redisRole,
  },
  {
    name: 'Valkey',
    images: ['valkey'],
    dataDirectories: ['/data'],
    bitnami: '/data',
    movedBy: ['--dir'],
    replication: 'primary',
    refine: redisRole,
  },
  {
    name: 'Valkey Sentinel',
    images: ['valkey-sentinel'],
    replication: 'quorum',
  },
  { name: 'Redis Sentinel', images: ['redis-sentinel'], replication: 'quorum' },
  {
    name: 'ZooKeeper',
    images: ['zookeeper', 'cp-zookeeper'],
    bitnami: '/bitnami/zookeeper',
    refine: zooKeeperLayout,
    replication: 'quorum',
  },
  {
    name: 'Kafka',
    images: ['kafka', 'cp-kafka'],
    bitnami: '/bitnami/kafka',
    movedBy: ['KAFKA_LOG_DIRS', 'KAFKA_CFG_LOG_DIRS'],
    replication: 'quorum',
    hasShards: true,
    refine: kafkaRole,
  },
  {
    name: 'RabbitMQ',
    images: ['rabbitmq'],
    volumes: ['/var/lib/rabbitmq'],
    hasShards: true,
    dataDirectories: ['/var/lib/rabbitmq/mnesia'],
    bitnami: '/opt/bitnami/rabbitmq/.rabbitmq/mnesia',
    movedBy: ['RABBITMQ_MNESIA_BASE'],
    replication: 'quorum',
  },
  {
    name: 'Elasticsearch',
    images: ['elasticsearch'],
    hasShards: true,
    bitnami: '/bitnami/elasticsearch/data',
    replication: 'quorum',
    refine: searchRole,
  },
  {
    name: 'OpenSearch',
    images: ['opensearch'],
    hasShards: true,
    replication: 'quorum',
    refine: searchRole,
  },
  {
    name: 'Cassandra',
    images: ['cassandra'],
    volumes: ['/var/lib/cassandra'],
    dataDirectories: ['/var/lib/cassandra'],
    bitnami: '/bitnami/cassandra',
  },
  {
    name: 'ClickHouse Keeper',
    images: ['clickhouse-keeper'],
    replication: 'quorum',
  },
  {
    name: 'etcd',
    images: ['etcd'],
    bitnami: '/bitnami/etcd',
    movedBy: ['--data-dir', 'ETCD_DATA_DIR'],
    replication: 'quorum',
  },
  {
    name: 'Vault',
    images: ['vault', 'vault-enterprise'],
    replication: 'quorum',
    restartNote:
      'Without auto-unseal, each new Vault pod starts sealed, and serves nothing until you unseal it.',
  },
  {
    name: 'OpenBao',
    images: ['openbao'],
    replication: 'quorum',
    restartNote:
      'Without auto-unseal, each new OpenBao pod starts sealed, and serves nothing until you unseal it.',
  },
  {
    name: 'Prometheus',
    images: ['prometheus'],
    dataDirectories: ['/prometheus'],
    movedBy: ['--storage.tsdb.path'],
    replication: 'independent',
  },
  {
    name: 'Alertmanager',
    images: ['alertmanager'],
    movedBy: ['--storage.path'],
    replication: 'independent',
  },
  {
    name: 'Keycloak',
    images: ['keycloak'],
    refine: it =>
      (isBitnami(it) ||
        /^(?!dev-)\w/.test(setting(it, '--db', 'KC_DB') ?? '')) &&
      NO_DATA,
  },
  { name: 'Argo CD', images: ['argocd', 'argo-cd'], ...NO_DATA },
  { name: 'Memcached', images: ['memcached'], ...NO_DATA },
];
