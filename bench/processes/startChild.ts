import { fork } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Reply } from './handleCalls';

/** A separate process, so that its CPU time and memory can be measured alone. */
export interface Child {
  call(method: string, argument?: unknown): Promise<any>;
  stop(): Promise<void>;
}

/** Keeps the log files of children with the same name apart. */
let started = 0;

/** Starts a TypeScript file with this process's loader, and logs its output to a file. */
export function startChild(file: string, name: string): Child {
  const logFile = join(
    tmpdir(),
    `stateful-apps-bench-${process.pid}-${(started += 1)}-${name}.log`,
  );
  const log = openSync(logFile, 'w');
  const child = fork(file, [], {
    stdio: ['ignore', log, log, 'ipc'],
    // The heap is measured after a garbage collection.
    execArgv: [...process.execArgv, '--expose-gc'],
  });
  closeSync(log);
  const pending = new Map<
    number,
    { resolve: (result: unknown) => void; reject: (error: Error) => void }
  >();
  let lastId = 0;
  const failure = (what: string) =>
    new Error(`${name}: ${what}. See ${logFile}.`);
  child.on('message', ({ id, result, error }: Reply) => {
    const promise = pending.get(id);
    pending.delete(id);
    if (error) promise?.reject(failure(error));
    else promise?.resolve(result);
  });
  const exit = new Promise<void>(resolve => {
    child.on('exit', (code, signal) => {
      for (const { reject } of pending.values()) {
        reject(failure(`exited with ${signal ?? code}`));
      }
      pending.clear();
      resolve();
    });
  });
  return {
    call: (method, argument) =>
      new Promise((resolve, reject) => {
        lastId += 1;
        pending.set(lastId, { resolve, reject });
        child.send({ id: lastId, method, argument }, error => {
          if (error) reject(failure(error.message));
        });
      }),
    stop: async () => {
      child.kill('SIGKILL');
      await exit;
    },
  };
}
