import { nodeRecords, sessionRecord } from '../../__testUtils__/snapshots';
import { UnfinishedError } from '../actions/errors';
import { ScriptedRestore } from './__testUtils__/ScriptedRestore';

const RECONCILE = { type: 'reconcile-nodes' };
const server = { Node: 'consul-0', ID: 'server', Address: '10.0.0.1' };
const newServer = { ...server, ID: 'new-server', Address: '10.0.0.2' };
const shop = { Node: 'shop', ID: 'shop-1', Address: '10.0.1.1' };
const db = { Node: 'db', ID: 'db', Address: '192.0.2.1' };
const servers = nodeRecords(server, { services: ['consul'] });
const withShop = (...services) => [
  ...servers,
  ...nodeRecords(shop, { services }),
];

const member = ({ Node, ID, Address }, status = 'alive') => ({
  name: Node,
  nodeId: ID,
  address: Address,
  port: 8301,
  status,
  role: Node === 'consul-0' ? 'server' : 'client',
});

const deleted = rig => rig.sent('delete-node').map(({ nodeId }) => nodeId);

/** Restores `backup` over `live`. Each member reaches a server. */
async function restored(backup, live, members) {
  const rig = new ScriptedRestore(backup, live);
  await rig.restore();
  let beats = 0;
  rig.answers['read-nodes'] = () => ({
    members,
    nodes: backup
      .filter(([type, it]) => type === 0 && !it.Service && !it.Check)
      .map(([, it]) => ({ name: it.Node, id: it.ID, address: it.Address }))
      .filter(({ id }) => !deleted(rig).includes(id)),
  });
  rig.answers['read-agents'] = () =>
    members.map(({ name }) => ({
      name,
      isAlive: true,
      heartbeat: `${beats++}`,
    }));
  return rig;
}

describe('the catalog after a restore', () => {
  const backup = withShop('shop');

  it.each([
    ['was replaced', [member({ ...shop, ID: 'shop-2', Address: '10.0.1.2' })]],
    ['was replaced at the same address', [member({ ...shop, ID: 'shop-2' })]],
    ['has moved', [member({ ...shop, Address: '10.0.1.2' })]],
    ['has left', [member(shop, 'left')]],
    ['has failed', [member(shop, 'failed')]],
    ['is long gone', []],
  ])('loses the node of an agent that %s', async (_, clients) => {
    const rig = await restored(backup, servers, [member(server), ...clients]);
    await rig.perform(RECONCILE);
    expect(deleted(rig)).toEqual(['shop-1']);
    expect(rig.report).toContain('deregistered: 1 (shop at 10.0.1.1)');
  });

  it('does not wait for agents that the plan says to restart', async () => {
    const rig = await restored(backup, backup, [member(server), member(shop)]);
    rig.run.plan.followUp = ['Restart the client agents.'];
    expect(await rig.perform(RECONCILE)).toBe(
      'Client agents to restart afterwards: 1.',
    );
    expect(rig.sent('read-agents')).toEqual([]);
  });

  it('keeps a running agent, and an external node that has an ID', async () => {
    const all = [...backup, ...nodeRecords(db, { isExternal: true })];
    const rig = await restored(all, all, [member(server), member(shop)]);
    expect(await rig.perform(RECONCILE)).toBe(
      'Client agents reconnected: 1 of 1.',
    );
    expect(deleted(rig)).toEqual([]);
  });

  describe.each([
    ['moved', member({ ...shop, Address: '10.0.1.2' })],
    ['failed', member(shop, 'failed')],
  ])('with a session of an agent that has %s', (_, client) => {
    const all = [...backup, sessionRecord('id', 'job', 'shop')];

    it('keeps the node while the session runs', async () => {
      const rig = await restored(all, all, [member(server), client]);
      await expect(rig.perform(RECONCILE)).rejects.toThrow('old address: 1.');
      expect(deleted(rig)).toEqual([]);
    });

    it('loses the node if the session had ended', async () => {
      const rig = await restored(all, backup, [member(server), client]);
      await rig.perform(RECONCILE);
      expect(deleted(rig)).toEqual(['shop-1']);
    });
  });

  it.each([
    ['has deregistered', []],
    ['has moved', [{ Service: 'cart', Address: '10.0.9.9' }]],
    ['has found failing', [{ Service: 'cart', Status: 'critical' }]],
  ])('loses an instance that its agent %s', async (_, cart) => {
    const rig = await restored(
      withShop('shop', { Service: 'cart', Status: 'passing' }),
      withShop('shop', ...cart),
      [member(server), member(shop)],
    );
    await rig.perform(RECONCILE);
    expect(rig.sent('deregister-services')).toMatchObject([
      { services: [{ node: 'shop', serviceId: 'cart' }] },
    ]);
  });

  it("loses the instances that the Helm chart's controller has removed", async () => {
    const NodeMeta = { 'synthetic-node': 'true' };
    const virtual = (Node, ...services) =>
      nodeRecords({ ...db, Node, NodeMeta }, { services, isExternal: true });
    const rig = await restored(
      [...servers, ...virtual('a', 'old', 'web'), ...virtual('b', 'last')],
      [...servers, ...virtual('a', 'web')],
      [member(server)],
    );
    await rig.perform(RECONCILE);
    expect(rig.sent('deregister-services')[0].services).toEqual([
      { node: 'a', serviceId: 'old' },
      { node: 'b', serviceId: 'last' },
    ]);
  });

  it.each([
    ['the same', db],
    ['a new', { ...db, ID: 'db-2' }],
  ])(
    'keeps external instances, and names one that was failing under %s node ID',
    async (_, liveNode) => {
      const external = (node, ...services) => [
        ...servers,
        ...nodeRecords(node, { services, isExternal: true }),
      ];
      const rig = await restored(
        external(db, 'deleted', 'sql'),
        external(liveNode, { Service: 'sql', Status: 'critical' }),
        [member(server)],
      );
      await expect(rig.perform(RECONCILE)).rejects.toThrow(UnfinishedError);
      expect(rig.report).toContain('backup: 1 (sql on db at 192.0.2.1:80)');
      expect(rig.sent('deregister-services')).toEqual([]);
    },
  );

  it.each([
    ['its service', { Address: db.Address }, { Address: '192.0.2.9' }],
    ['its node', { Address: '192.0.2.9' }, {}],
    ['a new node ID', { ID: 'db-2', Address: '192.0.2.9' }, {}],
    ['a new node', { Node: 'db-2', ID: 'db-2', Address: '192.0.2.9' }, {}],
    ['a new instance ID', {}, { ID: 'sql-2', Address: '192.0.2.9' }],
  ])('names an external instance that moved with %s', async (_, node, sql) => {
    const rig = await restored(
      [...servers, ...nodeRecords(db, { services: ['sql'], isExternal: true })],
      [
        ...servers,
        ...nodeRecords(
          { ...db, ...node },
          { services: [{ Service: 'sql', ...sql }], isExternal: true },
        ),
      ],
      [member(server)],
    );
    await expect(rig.perform(RECONCILE)).rejects.toThrow(UnfinishedError);
    expect(rig.report).toContain('address: 1 (sql on db at 192.0.2.1:80)');
    expect(rig.sent('deregister-services')).toEqual([]);
  });

  it('does not warn of unknown client agents while a server has survived', async () => {
    const rig = await restored(servers, servers, [member(server)]);
    await rig.perform(RECONCILE);
    expect(rig.report).not.toContain('joined after the backup');
  });

  describe('and the loss of all servers', () => {
    it('warns of client agents that are newer than the backup', async () => {
      const rig = await restored(servers, [], [member(newServer)]);
      await rig.perform(RECONCILE);
      expect(rig.report).toContain('joined after the backup');
    });

    it('keeps an agent whose pod still has its address', async () => {
      const members = [member(newServer)];
      const rig = await restored(backup, [], members);
      rig.podIps.shop = shop.Address;
      rig.answers['join-agents'] = () => members.push(member(shop));
      expect(await rig.perform(RECONCILE)).toContain('reconnected: 1 of 1');
      expect(deleted(rig)).toEqual(['server']);
    });

    it('joins any address if a gossip key keeps strangers out', async () => {
      const members = [member(newServer)];
      const rig = await restored(backup, [], members);
      for (const it of rig.inputs.probes.values())
        it.config = { encrypt: true };
      rig.answers['join-agents'] = () => members.push(member(shop));
      expect(await rig.perform(RECONCILE)).toContain('reconnected: 1 of 1');
      expect(rig.sent('join-agents')[0].addresses).toEqual(['10.0.1.1:8301']);
      expect(deleted(rig)).toEqual(['server']);
    });

    it('contacts no address that may have been reused, and says so', async () => {
      const rig = await restored(backup, [], [member(newServer)]);
      const error = await rig.perform(RECONCILE).catch(it => it);
      expect(error).toBeInstanceOf(UnfinishedError);
      expect(error.message).not.toContain('shop');
      expect(rig.report).toContain('may have been reused: 1 (shop)');
      expect(rig.sent('join-agents')).toEqual([]);
      expect(deleted(rig)).toEqual(['server', 'shop-1']);
    });

    it('contacts no agent of an upload', async () => {
      const rig = await restored(backup, [], [member(newServer)]);
      rig.podIps.shop = shop.Address;
      rig.trigger = 'upload';
      expect(await rig.perform(RECONCILE)).toContain('were not contacted');
      expect(rig.run.steps.at(-1).notes.at(-1).code).toBe('clients-unknown');
      expect(rig.sent('join-agents')).toEqual([]);
    });
  });

  it('frees the name of a replaced agent in a rebuild too', async () => {
    const rig = new ScriptedRestore([], []);
    rig.answers['read-agents'] = () => [
      deleted(rig).length > 0
        ? { name: 'shop', isAlive: true, heartbeat: '' }
        : { name: 'shop', isAlive: false, replacedNodeId: 'shop-1' },
    ];
    const agents = [{ name: 'shop', address: '10.0.1.2:8301' }];
    expect(
      await rig.perform({ type: 'reconnect-clients', pod: 'consul-0', agents }),
    ).toContain('1 of 1');
    expect(deleted(rig)).toEqual(['shop-1']);
  });
});
