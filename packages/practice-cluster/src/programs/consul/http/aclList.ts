import { accessorOf } from '../raft/encodeState';
import { StateData } from '../raft/StateData';
import { Exchange } from './Exchange';

const MANAGEMENT = {
  ID: '00000000-0000-0000-0000-000000000001',
  Name: 'global-management',
};

const READ_ONLY = {
  ID: '00000000-0000-0000-0000-000000000002',
  Name: 'builtin/global-read-only',
};

/** `GET /v1/acl/tokens`, `policies` or `roles`, including the built-in ones. */
export function aclList(exchange: Exchange): void {
  if (!exchange.agent.config.acl.enabled) {
    exchange.text(401, 'ACL support disabled');
    return;
  }
  exchange.withReader(server => {
    if (!exchange.mayOrRefuse('acl:read') || !server.raft) return;
    const { data } = server.raft;
    exchange.json(
      listOf(exchange.path, data),
      200,
      exchange.readHeaders(server, data.aclIndex),
    );
  });
}

/** `GET /v1/acl/token/self`. */
export function aclTokenSelf(exchange: Exchange): void {
  if (!exchange.agent.config.acl.enabled) {
    exchange.text(401, 'ACL support disabled');
    return;
  }
  exchange.withReader(({ raft }) => {
    if (!raft) return;
    const own = listOf('tokens', raft.data).find(
      token => 'SecretID' in token && token.SecretID === exchange.token(),
    );
    if (own) exchange.json(own);
    else exchange.text(403, 'ACL not found');
  });
}

function listOf(path: string, { managementTokens, aclIndex }: StateData) {
  const indexes = { CreateIndex: aclIndex, ModifyIndex: aclIndex };
  if (path.endsWith('roles')) return [];
  if (path.endsWith('policies')) {
    return [MANAGEMENT, READ_ONLY].map(it => ({ ...it, ...indexes }));
  }
  const anonymous = {
    AccessorID: '00000000-0000-0000-0000-000000000002',
    SecretID: 'anonymous',
    Description: 'Anonymous Token',
    Local: false,
    ...indexes,
  };
  const tokens = [...managementTokens].map(SecretID => ({
    AccessorID: accessorOf(SecretID),
    SecretID,
    Description: 'Initial Management Token',
    Policies: [MANAGEMENT],
    Local: false,
    ...indexes,
  }));
  return [anonymous, ...tokens];
}
