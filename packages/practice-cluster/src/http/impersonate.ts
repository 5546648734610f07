import { IncomingMessage } from 'node:http';
import { AccessToken } from '../machinery/access/AccessToken';
import { STANDARD_RULES } from '../machinery/access/standardRules';
import { authorize } from './authorize';

const SERVICE_ACCOUNT = /^system:serviceaccount:([^:]+):([^:]+)$/;

/**
 * The user that a request impersonates (`kubectl --as`), if any. Throws 403 if
 * the caller may not impersonate.
 *
 * @param tokens - Known users, whose rules also apply when they are
 * impersonated.
 */
export function impersonate(
  request: IncomingMessage,
  user: AccessToken,
  tokens: readonly AccessToken[],
): AccessToken | undefined {
  const name = request.headers['impersonate-user'];
  if (typeof name !== 'string' || name === '') return undefined;
  const groups = request.headersDistinct['impersonate-group'] ?? [];
  const account = SERVICE_ACCOUNT.exec(name);
  const may = (resource: string, subject: string, namespace?: string) =>
    authorize(user, {
      type: 'resource',
      verb: 'impersonate',
      group: '',
      version: 'v1',
      resource,
      name: subject,
      namespace,
      rest: '',
    });
  if (account) may('serviceaccounts', account[2], account[1]);
  else may('users', name);
  for (const group of groups) may('groups', group);
  const known = tokens.find(token => token.user === name);
  return {
    token: '',
    user: name,
    groups: [
      ...new Set([
        ...(groups.length > 0 ? groups : groupsOf(account?.[1])),
        'system:authenticated',
      ]),
    ],
    rules: known?.rules ?? STANDARD_RULES.discovery,
  };
}

function groupsOf(namespace: string | undefined): string[] {
  return namespace === undefined
    ? []
    : ['system:serviceaccounts', `system:serviceaccounts:${namespace}`];
}
