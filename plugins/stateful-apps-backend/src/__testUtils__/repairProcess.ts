import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import {
  onEmptyDir,
  quorumLostInputs,
} from '@stateful-apps/backstage-plugin-common/testUtils';
import {
  GatewayError,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import knexFactory from 'knex';
import { systemClock } from '../lib/clock';
import { startExecutor } from './startExecutor';
import { startRepairs } from './startRepairs';

/**
 * A backend in a process of its own, for tests that put it to sleep. It is told
 * the connection to its database, and asks its parent for all that happens in
 * the cluster.
 */
async function main(connection: string): Promise<void> {
  const knex = knexFactory({ client: 'pg', connection });
  const logger: LoggerService = {
    debug: () => {},
    info: () => {},
    warn: (message, error) => tell({ warned: `${message}: ${error}` }),
    error: (message, error) => tell({ warned: `${message}: ${error}` }),
    child: () => logger,
  };
  const event = { success: async () => {}, fail: async () => {} };
  const auditor: AuditorService = { createEvent: async () => event };
  const clock = systemClock;
  const inputs = onEmptyDir(quorumLostInputs());
  const { executor } = startExecutor({
    ...{ knex, clock, logger, auditor },
    inputs,
    gateway: gatewayOfParent(),
  });
  const app = await startRepairs({ knex, clock, executor });
  app.see(inputs);
  tell({ url: app.url });
}

function tell(message: object): void {
  process.send!(message);
}

const answers = new Map<number, (answer: any) => void>();
process.on('message', (answer: any) => answers.get(answer.call)?.(answer));

async function ask(method: string, ...parameters: unknown[]): Promise<any> {
  const call = answers.size;
  const answer = new Promise<any>(resolve => answers.set(call, resolve));
  tell({ call, method, parameters: JSON.stringify(parameters) });
  const { result, reason, message } = await answer;
  if (reason) throw new GatewayError(reason, message);
  return result;
}

function gatewayOfParent(): RepairGateway {
  return {
    reviewAccess: (where, right) => ask('reviewAccess', where, right),
    run: (target, command) => ask('run', target, command),
    async *save(target, content) {
      yield Buffer.from(await ask('save', target, content), 'base64');
    },
    async load(target, content, bytes) {
      for await (const _ of bytes);
      await ask('load', target, content);
    },
    getObject: ref => ask('getObject', ref),
    createObject: (ref, object) => ask('createObject', ref, object),
    patchObject: (ref, patch) => ask('patchObject', ref, patch),
    deleteObject: (ref, { uid }) => ask('deleteObject', ref, { uid }),
  };
}

void main(process.argv[2]);
