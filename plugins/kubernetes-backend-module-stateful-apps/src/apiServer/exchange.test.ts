import { unreachableError } from './exchange';

it.each([
  ['ECONNREFUSED', 'ECONNREFUSED'],
  [DOMException.TIMEOUT_ERR, 'timed out'],
  [undefined, 'timed out'],
])('explains the code %s as "%s"', (code, reason) => {
  const error = Object.assign(new Error('timed out'), { code });
  const cluster = { url: 'https://localhost:6443' };
  expect(unreachableError(error, cluster).message).toContain(`(${reason})`);
});
