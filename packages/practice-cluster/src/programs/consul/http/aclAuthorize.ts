import { Exchange } from './Exchange';
import { readJson } from './readJson';

/**
 * `POST /v1/internal/acl/authorize`: which of the listed permissions the token
 * has. Works without a leader.
 */
export function aclAuthorize(exchange: Exchange): void {
  const { access } = exchange;
  if (access.kind === 'refused') {
    exchange.text(403, access.why);
    return;
  }
  const questions = readJson(exchange);
  if (!Array.isArray(questions)) return;
  const Allow = access.kind === 'all';
  exchange.json(questions.map(question => ({ ...question, Allow })));
}
