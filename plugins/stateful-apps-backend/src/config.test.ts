import { ConfigReader } from '@backstage/config';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { appFolder } from './consulBackups/repository/manifest';
import { readBackupSettings, whyDisabled } from './protection/settings';
import { namespacesInDecision } from './create/CreationAccess';
import { listTargets } from './create/listTargets';
import { readCreateSettings } from './create/settings';
import { readRepairSettings, repairDisabledReason } from './lib/repairSettings';
import { logErrorMessage } from './logs/ContainerLog';
import { ProbeTarget } from './probe/probeTargets';
import { toProbeError } from './probe/requestOperations';
import { clusterStatus } from './status/clusterStatus';
import { readNamespaces } from './watch/DefaultFleetWatcher';
import { WatchedCluster } from './watch/types';

function read(data: object) {
  const config = new ConfigReader({ permission: { enabled: true }, ...data });
  return {
    viewed: readNamespaces(config),
    create: readCreateSettings(config),
    repair: readRepairSettings(config, { isDatabaseTemporary: false }),
    backups: readBackupSettings(config),
  };
}

function readAll(section: object, root = 'statefulApps') {
  const repair = { ...section, backupKey: 'k'.repeat(32) };
  return read({ [root]: { create: section, repair, backups: section } });
}

const enabledIn = (name: string, namespaces: unknown) =>
  readAll({ enabled: true, clusters: [{ name, namespaces }] });
const app = (namespace: string) => ({ cluster: 'prod', namespace, name: 'a' });

describe('settings', () => {
  it.each([
    [{ enable: true }, 'statefulApps', 'enabled'],
    [{ enabled: true }, 'statefulapps', 'statefulApps'],
  ])('leads with the typo in %j below %s', (section, root, meant) => {
    const { create, repair, backups } = readAll(section, root);
    for (const reason of [create.off, repair.off, backups.disabled]) {
      expect(reason).toMatch(
        new RegExp(`^Unknown \\S+ key \\S+ Did you mean "${meant}"`),
      );
    }
  });

  it('applies patterns to repairs and backups', () => {
    const { repair, backups } = enabledIn(' prod ', 'Team-*, *-system,');
    for (const why of [
      (namespace: string) => repairDisabledReason(repair, app(namespace)),
      (namespace: string) => whyDisabled(backups, app(namespace)),
    ]) {
      expect(why('team-a')).toBeUndefined();
      expect(why('shop')).toBeDefined();
      expect(why('kube-system')).toBeDefined();
    }
  });

  it('names a misspelt cluster, but no other cluster', () => {
    const { repair, backups } = enabledIn('Prod', ['shop']);
    const hint = '"Prod". Did you mean "prod"?';
    expect(repairDisabledReason(repair, app('shop'))).toContain(hint);
    expect(whyDisabled(backups, app('shop'))).toContain(hint);
    const other = enabledIn('prod2', ['shop']).repair;
    expect(repairDisabledReason(other, app('shop'))).not.toContain('prod2');
  });

  it('watches only valid namespace names', () => {
    const clusters = [{ name: 'prod', namespaces: ['*', ' Shop,', 'a_b'] }];
    const { viewed } = read({ statefulApps: { clusters } });
    expect([...viewed]).toEqual([['prod', ['shop']]]);
  });

  it('passes config problems on to the cluster status', () => {
    const cluster = { name: 'prod', configProblems: ['A typo.'] };
    expect(clusterStatus({ cluster } as WatchedCluster)).toMatchObject(cluster);
  });

  it('shows the setting that a refusal names instead of RBAC advice', () => {
    const message = 'Unknown config key statefulApps.clusters[0].probes.';
    const error = new GatewayError('forbidden', message);
    const target = { ref: app('shop'), pod: 'a-0' } as ProbeTarget;
    expect(toProbeError(error, target, '/')).toMatchObject({
      kind: 'forbidden',
      message,
    });
    expect(logErrorMessage(error, app('shop'))).toBe(message);
  });

  it('keeps the backups of an ARN in one folder of its own', () => {
    const [a, b] = [
      'arn:aws:eks:x:1:cluster/a',
      'arn:aws:eks:x:1:cluster a',
    ].map(cluster => appFolder({ ...app('shop'), cluster }));
    expect(a).toMatch(/^[\w-]+\/shop\/a$/);
    expect(a).not.toBe(b);
  });
});

describe('the choices of the create form', () => {
  const objects = ['team-a', 'shop', 'kube-system'].map(namespace => ({
    namespace,
  }));
  const watched = { watcher: { store: { all: () => objects } } };
  const fleet = {
    listed: () => true,
    clusters: () => new Map([['prod', watched as unknown as WatchedCluster]]),
  };
  const anyone = { creatable: () => true, permitted: [] };

  it('has no unknown cluster, and names the nearest', () => {
    expect(
      listTargets(enabledIn('Prod', ['shop']).create, fleet, anyone),
    ).toEqual({
      targets: [],
      message: expect.stringContaining('Did you mean "prod"?'),
    });
  });

  it('has the patterns, and the namespaces that match them', () => {
    const { create } = enabledIn('prod', ['lab', 'team-*', 'k*']);
    expect(listTargets(create, fleet, anyone).targets).toMatchObject([
      { namespaces: ['lab'], existing: ['team-a'], patterns: ['team-*', 'k*'] },
    ]);
  });

  it('has only the empty namespace that a policy allows a new team', () => {
    const namespaces = ['team-new', 'shop'];
    const condition = {
      resourceType: 'app',
      rule: 'R',
      params: { namespaces },
    };
    const permitted = namespacesInDecision({
      result: AuthorizeResult.CONDITIONAL,
      pluginId: 'stateful-apps',
      resourceType: 'app',
      conditions: { anyOf: [{ allOf: [condition] }] },
    });
    const { targets } = listTargets(
      enabledIn('prod', ['team-*']).create,
      fleet,
      {
        creatable: (_, namespace) => namespaces.includes(namespace),
        permitted,
      },
    );
    expect(targets).toMatchObject([
      { namespaces: ['team-new'], existing: [], patterns: [] },
    ]);
  });
});
