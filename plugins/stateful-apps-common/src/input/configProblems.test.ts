import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { CONFIG_KEYS, ConfigKeys } from './configKeys';
import { describeConfigProblems, findConfigProblems } from './configProblems';

const ofCluster = (entry: object) => ({
  statefulApps: { clusters: [{ name: 'prod', ...entry }] },
});

const watching = (entry: object, backups?: object) => ({
  statefulApps: {
    watch: { clusters: [{ name: 'prod', ...entry }] },
    ...(backups && { backups: { clusters: [{ name: 'prod', ...backups }] } }),
  },
});

describe('findConfigProblems', () => {
  it.each<[object, RegExp]>([
    [{ statefulapps: {} }, /key statefulapps\. Did you mean "statefulApps"/],
    [{ 'stateful-apps': {} }, /Did you mean "statefulApps"/],
    [{ kubernetes: { statefulApps: {} } }, /to the top level/],
    [
      { catalog: { providers: { statefulApp: {} } } },
      /providers.statefulApp\./,
    ],
    [{ statefulApps: { repair: { enable: true } } }, /enable\..*"enabled"/],
    [{ statefulApps: { backup: {} } }, /"backups"/],
    [ofCluster({ probes: {} }), /clusters\[0\]\.probes\..*"probe"/],
    [ofCluster({ probe: { token: 'x' } }), /Valid keys: serviceAccountToken,/],
    [ofCluster({ consul: [{ clientCertificate: { Key: 'x' } }] }), /"key"/],
    [ofCluster({ constructor: 1 }), /Unknown config key/],
    [ofCluster({ name: 'Prod' }), /\[0\]\.name is "Prod".*mean "prod"/],
    [ofCluster({ name: 'other' }), /"other".*clusterLocatorMethods/],
    [ofCluster({ namespaces: ['*'] }), /namespaces: "\*" is ignored/],
    [ofCluster({ namespaces: 'a, b_c' }), /"b_c" is ignored/],
    [ofCluster({ read: {} }), /read has no serviceAccountToken.*variable/],
    [ofCluster({ probe: { serviceAccountToken: ' ' } }), /Token is empty/],
    [ofCluster({ consul: [{ token: '$TOKEN' }] }), /name of a variable/],
    [watching({ namespaces: 'a-*' }), /"a-\*" is ignored.*To watch all/],
    [
      watching({ namespaces: 'a' }, { namespaces: 'A, b, c-*' }),
      /backups.clusters lists namespace b of cluster "prod", which is not watched/,
    ],
    [
      {
        statefulApps: {
          watch: { clusters: [] },
          repair: { clusters: [{ name: 'prod' }] },
        },
      },
      /repair.clusters lists cluster "prod", which is not watched/,
    ],
  ])('reports %j', (config, message) => {
    expect(findConfigProblems(config, ['prod'])).toMatchObject([
      { message: expect.stringMatching(message) },
    ]);
  });

  it('accepts a valid config', () => {
    const clusters = [{ name: ' prod ', namespaces: ['team-*', 'Shop'] }];
    const backups = { clusters, schedule: { hours: 6 } };
    expect(
      findConfigProblems({ app: {}, statefulApps: { backups } }, ['prod']),
    ).toEqual([]);
  });

  it('accepts backups of what is watched', () => {
    const backups = { namespaces: ['a', 'team-*'] };
    for (const entry of [{}, { namespaces: 'a, b' }]) {
      expect(findConfigProblems(watching(entry, backups), ['prod'])).toEqual(
        [],
      );
    }
  });

  it('prints no secret, even one that became part of a key', () => {
    const secret = 'eyJhbGciOiJSUzI1NiJ9.c2VjcmV0';
    const probe = {
      [`serviceAccountToken:${secret}`]: 1,
      [secret]: 1,
      serviceAcountToken: secret,
    };
    const problems = findConfigProblems(ofCluster({ probe }));
    expect(problems).toHaveLength(3);
    expect(JSON.stringify(problems)).not.toContain('eyJ');
  });

  it('attributes a problem to the setting and cluster that were meant', () => {
    const problems = findConfigProblems(
      {
        statefulApps: {
          clusters: [{ name: 'Prod' }, { name: 'lab', probes: {} }],
        },
      },
      ['prod', 'lab', 'dev'],
    );
    const about = (setting: string, cluster?: string) =>
      describeConfigProblems(problems, `statefulApps.${setting}`, cluster);
    expect(about('clusters.probe', 'prod')).toBe(problems[0].message);
    expect(about('clusters.probe', 'lab')).toBe(problems[1].message);
    expect(about('clusters.read', 'lab')).toBe('');
    expect(about('clusters.probe', 'dev')).toBe('');
    expect(about('repair')).toBe('');
  });
});

it('knows exactly the keys of the config.d.ts files', () => {
  const declared = new Set<string>();
  const visit = (node: ts.Node, parent: string) => {
    let path = parent;
    if (ts.isPropertySignature(node)) {
      path = `${parent}.${node.name.getText()}`;
      declared.add(path);
      // The backend's schedule parser reports unknown units.
      if (path.endsWith('.schedule')) return;
    }
    node.forEachChild(child => visit(child, path));
  };
  for (const plugin of [
    'stateful-apps-backend',
    'kubernetes-backend-module-stateful-apps',
  ]) {
    const file = join(__dirname, '../../..', plugin, 'config.d.ts');
    const text = readFileSync(file, 'utf8');
    visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true), '');
  }
  const pathsOf = (keys: ConfigKeys | true, path: string): string[] => [
    path,
    ...Object.entries(keys).flatMap(([key, child]) =>
      pathsOf(child, `${path}.${key}`),
    ),
  ];
  expect(pathsOf(CONFIG_KEYS, '.statefulApps').sort()).toEqual(
    [...declared].sort(),
  );
});
