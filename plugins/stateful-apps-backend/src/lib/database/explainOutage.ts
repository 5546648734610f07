import { LoggerService } from '@backstage/backend-plugin-api';
import { ServiceUnavailableError, toError } from '@backstage/errors';
import { ErrorRequestHandler } from 'express';
import { Knex } from 'knex';
import { setTimeout } from 'node:timers/promises';

const PROBE_MS = 2_000;

/** PostgreSQL's classes for connections, resources and shutdowns, a read-only standby, and SQLite's equivalents. */
const OUTAGE_CODE =
  /^(08...|53...|57P0.|25006|SQLITE_(BUSY|IOERR|FULL|CANTOPEN|READONLY).*)$/;
const OUTAGE_MESSAGE =
  /Connection terminated|Timeout acquiring a connection|Unable to acquire a connection|Connection ended unexpectedly/;

/**
 * Answers 503 if a request failed because the database is unavailable.
 * Backstage's middleware would answer a driver's error with a bare 500.
 */
export function explainOutage(
  knex: Knex,
  logger: LoggerService,
): ErrorRequestHandler {
  const probe = () =>
    knex.raw('select 1').then(
      () => false,
      () => true,
    );

  async function isOutage(error: Error & { code?: unknown }): Promise<boolean> {
    const code = String(error.code ?? '');
    if (OUTAGE_CODE.test(code) || OUTAGE_MESSAGE.test(error.message))
      return true;
    // A network or login error does not say whom it concerns, so the database is tried.
    if (!/^(E[A-Z_]+|28...|3D000)$/.test(code)) return false;
    return Promise.race([probe(), setTimeout(PROBE_MS, true, { ref: false })]);
  }

  return async (thrown, _request, response, next) => {
    const error = toError(thrown);
    if (response.headersSent || !(await isOutage(error))) {
      next(thrown);
      return;
    }
    // The driver's message can contain SQL and addresses, so only the log gets it.
    logger.warn('A request failed because the database is unavailable.', error);
    next(
      new ServiceUnavailableError(
        "Backstage's database is unavailable, and this request needs it. Check the database in backend.database, and try again.",
      ),
    );
  };
}
