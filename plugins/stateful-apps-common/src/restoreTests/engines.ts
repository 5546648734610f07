import { RestoreTestEngine } from '../model';
import { ETCD } from './etcd';
import { FILES } from './files';
import { MONGODB } from './mongodb';
import { MYSQL } from './mysql';
import { POSTGRESQL } from './postgresql';
import { REDIS } from './redis';
import { TestEngine } from './TestEngine';

/** The engines that test a snapshot. `files` matches no app, and is the fallback. @internal */
export const TEST_ENGINES: Record<
  Exclude<RestoreTestEngine, 'consul'>,
  TestEngine
> = {
  postgresql: POSTGRESQL,
  mysql: MYSQL,
  redis: REDIS,
  mongodb: MONGODB,
  etcd: ETCD,
  files: FILES,
};
