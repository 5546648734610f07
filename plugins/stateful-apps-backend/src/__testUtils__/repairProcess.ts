import { AuditorService, LoggerService } from '@backstage/backend-plugin-api';
import {
  GatewayError,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import { onEmptyDir, quorumLostInputs } from '@stateful-apps/engine/testUtils';
import knexFactory from 'knex';
import { systemClock } from '../lib/clock';
import { startExecutor } from './startExecutor';
import { startRepairs } from './startRepairs';

/**
 * A backend in its own process, for tests that suspend it. It gets the database
 * connection as an argument and sends all cluster calls to its parent.
 */
async function main(connection: string): Promise<void> {
  const knex = knexFactory({ client: 'pg', connection });
  const logger: LoggerService = {
    debug: () => {},
    info: () => {},
    warn: (message, error) => sendToParent({ warned: `${message}: ${error}` }),
    error: (message, error) => sendToParent({ warned: `${message}: ${error}` }),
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
  sendToParent({ url: app.url });
}

function sendToParent(message: object): void {
  process.send!(message);
}

const answers = new Map<number, (answer: any) => void>();
process.on('message', (answer: any) => answers.get(answer.call)?.(answer));

async function callParent(
  method: string,
  ...parameters: unknown[]
): Promise<any> {
  const call = answers.size;
  const answer = new Promise<any>(resolve => answers.set(call, resolve));
  sendToParent({ call, method, parameters: JSON.stringify(parameters) });
  const { result, reason, message } = await answer;
  if (reason) throw new GatewayError(reason, message);
  return result;
}

function gatewayOfParent(): RepairGateway {
  return {
    reviewAccess: (where, right) => callParent('reviewAccess', where, right),
    run: (target, command) => callParent('run', target, command),
    async *save(target, content) {
      yield Buffer.from(await callParent('save', target, content), 'base64');
    },
    async load(target, content, bytes) {
      for await (const _ of bytes);
      await callParent('load', target, content);
    },
    getObject: ref => callParent('getObject', ref),
    createObject: (ref, object) => callParent('createObject', ref, object),
    patchObject: (ref, patch) => callParent('patchObject', ref, patch),
    deleteObject: (ref, { uid }) => callParent('deleteObject', ref, { uid }),
  };
}

void main(process.argv[2]);
