import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { parseAllDocuments } from 'yaml';
import { root } from '../lib/paths.mjs';
import { loadGrants, permissionsOf, selectRoles } from './grants.mjs';

const FOLDER = join(root, 'docs', 'rbac');
const MANUAL = ['stateful-apps-probe-usage', 'stateful-apps-create-namespaces'];

const select = choices =>
  selectRoles(loadGrants(), { namespaces: ['shop'], features: [], ...choices });

const linesOf = (account, rules) =>
  permissionsOf(rules).map(it =>
    [account, it.verb, it.group, it.resource].join(),
  );

test('all options together grant docs/rbac, except commands in every pod', () => {
  const documented = readdirSync(FOLDER)
    .flatMap(file =>
      parseAllDocuments(readFileSync(join(FOLDER, file), 'utf8')),
    )
    .map(document => document.toJS())
    .filter(({ metadata }) => !MANUAL.includes(metadata.name))
    .flatMap(({ metadata, rules }) =>
      linesOf(metadata.name.split('-')[2], rules),
    );
  const roles = select({
    features: ['create', 'repair', 'backups', 'volumes', 'velero'],
    portForward: true,
    prometheus: {
      service: { namespace: 'monitoring', name: 'prom', port: 80 },
    },
  });
  assert.deepEqual(
    roles.flatMap(({ account, rules }) => linesOf(account, rules)).sort(),
    documented.sort(),
  );
  assert.deepEqual(
    roles
      .filter(it => it.namespaces[0] !== 'shop')
      .map(it => [it.name, ...it.namespaces]),
    [
      ['read-cluster', undefined],
      ['read-velero', 'velero'],
      ['read-leases', 'kube-node-lease'],
      ['probe-prometheus', 'monitoring'],
      ['repair-volumes', undefined],
    ],
  );
  const { rules } = roles.find(({ name }) => name === 'probe-prometheus');
  assert.deepEqual(rules[0].resourceNames, ['http:prom:80']);
});

test('each option adds only its own roles', () => {
  const base = select({}).map(({ name }) => name);
  const added = choices =>
    select(choices)
      .map(({ name }) => name)
      .filter(name => !base.includes(name));
  assert.deepEqual(base, [
    'read',
    'read-cluster',
    'read-leases',
    'read-inspect',
    'probe',
  ]);
  assert.deepEqual(added({ features: ['backups'] }), ['backup']);
  assert.deepEqual(added({ features: ['repair'] }), ['repair']);
  const create = ['create', 'create-preflight'];
  assert.deepEqual(added({ features: ['create'] }), [
    'probe-connect',
    ...create,
  ]);
  for (const declined of [{ appSecrets: false }, { portForward: false }])
    assert.deepEqual(added({ features: ['create'], ...declined }), create);
  assert.deepEqual(added({ chartSecrets: ['shop'] }), ['probe-connect']);
  assert.deepEqual(added({ portForward: true }), ['probe-connect']);
  assert.deepEqual(added({ prometheus: { url: 'https://p.example.com' } }), []);
});
