import { mockErrorHandler, mockServices } from '@backstage/backend-test-utils';
import { NotFoundError } from '@backstage/errors';
import express from 'express';
import Router from 'express-promise-router';
import createKnex from 'knex';
import { once } from 'node:events';
import { createServer } from 'node:net';
import request from 'supertest';
import { explainOutage } from './explainOutage';

jest.setTimeout(60_000);

function answerTo(knex, fail: () => unknown) {
  const router = Router()
    .get('/', async () => {
      throw await fail();
    })
    .use(explainOutage(knex, mockServices.logger.mock()));
  return request(express().use(router).use(mockErrorHandler())).get('/');
}

const withCode = code => () => Object.assign(new Error('select x'), { code });

describe('explainOutage', () => {
  it('names the database if PostgreSQL refuses connections', async () => {
    const closed = createServer().listen(0, '127.0.0.1');
    await once(closed, 'listening');
    const connection = { host: '127.0.0.1', port: closed.address().port };
    await once(closed.close(), 'close');
    const knex = createKnex({ client: 'pg', connection, log: { warn() {} } });
    const { status, body } = await answerTo(knex, () => knex('repairs'));
    await knex.destroy();
    expect(status).toBe(503);
    expect(body.error.message).toContain("Backstage's database");
    expect(JSON.stringify(body.error)).not.toContain(`${connection.port}`);
  });

  it.each([
    [503, withCode('57P01')],
    [503, withCode('SQLITE_BUSY')],
    [500, withCode('ECONNREFUSED')],
    [500, withCode('23505')],
    [404, () => new NotFoundError()],
  ])('answers %i while the database responds (%#)', async (status, fail) => {
    const knex = { raw: async () => {} };
    expect((await answerTo(knex, fail)).status).toBe(status);
  });
});
