import { assessSetup } from './assessSetup';
import { planSetupAccess } from './planAccess';

const SCOPE = {
  fallback: [],
  writes: { create: ['shop'], repair: ['shop'], backup: ['shop'] },
  createNamespaces: false,
  kubeletStats: false,
  tokenNamespaces: [],
  appNamespaces: ['shop'],
  podIn: () => ({ name: 'consul-0', scheme: 'http', port: 8500 }),
};
const ON = { isRequested: true };
const OFF = { isRequested: false, off: 'Disabled.' };
const POD = { pod: 'consul-0', port: 8500 };

/** Assesses a working setup with some changes. `denied` lists grants. */
function assess({
  scope = {},
  denied = [],
  credential = {},
  cluster = {},
  ...facts
}: any = {}) {
  const uses = ['read', 'probe', 'create', 'repair', 'backup'] as const;
  const credentials = uses.map(use => {
    const plan = planSetupAccess(use, { ...SCOPE, ...scope });
    return {
      credential: use,
      username: `system:serviceaccount:backstage:stateful-apps-${use}`,
      plan,
      answers: plan.reviews.map(({ grant, permissions }) =>
        permissions.map(() => !denied.includes(grant)),
      ),
      ...credential,
    };
  });
  const view = assessSetup({
    now: '2026-11-22T10:00:00.000Z',
    configProblems: [],
    features: { create: ON, repair: ON, backup: ON, snapshots: ON },
    database: { kind: 'server' },
    store: { location: '/backups', warnings: [] },
    clusters: [
      {
        name: 'prod',
        type: 'checked',
        hasProbeToken: true,
        credentials,
        paths: [{ namespace: 'shop', requests: [POD] }],
        watch: { state: 'live' },
        ...cluster,
      },
    ],
    ...facts,
  });
  const all = [view, ...view.clusters].flatMap(({ checks }) => checks);
  return {
    view,
    all,
    ...Object.fromEntries(all.map(it => [it.id, it])),
  } as any;
}

describe('assessSetup', () => {
  it('passes a working setup, also without the optional roles', () => {
    const denied = ['read-inspect', 'probe-connect', 'create-preflight'];
    const result = assess({ denied });
    expect(result.all.filter(it => it.status !== 'passed')).toEqual([]);
    expect(result.view.status).toBe('passed');
    expect(result['create-rbac'].message).toContain(
      'Optional and not granted: create pods, create persistentvolumeclaims in namespace shop.',
    );
  });

  describe('RBAC', () => {
    it.each([
      ['repair-snapshots', 'repair-rbac'],
      ['read-snapshots', 'read-rbac'],
    ])('requires %s only for scheduled snapshots', (grant, id) => {
      const statusWith = (schedulesSnapshots: boolean) =>
        assess({ scope: { schedulesSnapshots }, denied: [grant] })[id].status;
      expect(statusWith(false)).toBe('passed');
      expect(statusWith(true)).toBe('failed');
    });

    it('binds the role in each namespace that lacks it', () => {
      const scope = { writes: { repair: ['a', 'b'] } };
      const check = assess({ scope, denied: ['repair'] })['repair-rbac'];
      const bind =
        'create rolebinding stateful-apps-repair --clusterrole=stateful-apps-repair --serviceaccount=backstage:stateful-apps-repair';
      expect(check.status).toBe('failed');
      expect(check.message).toMatch(/cannot get pods\/exec.* namespaces a, b/);
      expect(check.commands).toEqual([
        'kubectl apply -f dist-packages/rbac/repair.yaml',
        `kubectl -n a ${bind}`,
        `kubectl -n b ${bind}`,
      ]);
    });

    it('binds the subject that the API server reports, quoted', () => {
      const credential = { username: "o'neil; id" };
      expect(
        assess({ credential, denied: ['read'] })['read-rbac'].commands,
      ).toEqual([
        'kubectl apply -f dist-packages/rbac/read.yaml',
        "kubectl create clusterrolebinding stateful-apps-read-o-neil-id --clusterrole=stateful-apps-read '--user=o'\\''neil; id'",
      ]);
    });

    it.each([{ watched: ['shop'] }, { fallback: ['shop'] }])(
      'does not widen reading beyond %j',
      scope => {
        const denied = ['read', 'read-cluster', 'read-leases'];
        const { commands, message } = assess({ scope, denied })['read-rbac'];
        expect(message).toContain('more in namespace shop.');
        expect(commands[0]).toMatch(/^kubectl -n shop create rolebinding /);
        expect(commands.join('\n')).not.toMatch(
          /apply|clusterrolebinding stateful-apps-read /,
        );
      },
    );

    it('never grants probing to the read credential', () => {
      const result = assess({
        cluster: { hasProbeToken: false },
        credential: { username: 'system:serviceaccount:backstage:reader' },
        denied: ['probe'],
      });
      expect(result['probe-credential'].status).toBe('warning');
      expect(result['probe-rbac']).toMatchObject({
        status: 'failed',
        commands: ['kubectl -n shop apply -f dist-packages/rbac/probe.yaml'],
      });
    });

    it('requires node Leases only for repairs', () => {
      const denied = ['read-leases'];
      expect(assess({ denied })['read-rbac'].status).toBe('failed');
      const scope = { writes: {} };
      expect(assess({ denied, scope })['read-rbac'].status).toBe('warning');
    });

    it('requires port-forward only for backups that need a token', () => {
      const denied = ['backup-forward'];
      expect(assess({ denied })['backup-rbac'].status).toBe('passed');
      const scope = { tokenNamespaces: ['shop'] };
      expect(assess({ denied, scope })['backup-rbac'].status).toBe('failed');
    });

    it('names a pod, because a role can be limited to named pods', () => {
      const [{ permissions }] = planSetupAccess('probe', SCOPE).reviews;
      expect(permissions).toMatchObject([{ name: 'http:consul-0:8500' }]);
    });

    it('expands a pattern to the known namespaces', () => {
      const scope = {
        ...SCOPE,
        writes: { repair: ['team-*'] },
        appNamespaces: ['shop', 'team-a'],
      };
      expect(planSetupAccess('repair', scope).namespaces).toEqual(['team-a']);
    });
  });

  const many = Array.from({ length: 500 }, (_, index) => `n${index}`);
  const requests = (...failures) => ({
    cluster: {
      paths: [
        {
          namespace: 'shop',
          requests: failures.map(failure => ({ ...POD, failure })),
        },
      ],
    },
  });
  const timeout = { reason: 'timeout', message: 'No response' };
  const refused = { reason: 'unreachable', message: 'connection refused' };

  it.each([
    [
      'repair-rbac',
      { scope: { writes: { repair: many } } },
      /first 10.*485 more/,
    ],
    ['repair-rbac', { scope: { writes: { repair: ['x-*'] } } }, /matches x-\*/],
    ['read-rbac', { scope: { watched: [] } }, /lists no namespace/],
    ['probe-rbac', { scope: { appNamespaces: [] } }, /No Consul or web app/],
    [
      'read-rbac',
      { credential: { answers: [], reviewFailure: timeout } },
      /review failed/,
    ],
    [
      'read-credential',
      { credential: { failure: { reason: 'out-of-time' } } },
      /time limit/,
    ],
    ['cluster', { cluster: { type: 'out-of-time' } }, /time limit/],
    ['watch', { cluster: { watch: undefined } }, /still loading/],
    ['path', { cluster: { paths: [] } }, /no pod to send/],
    ['path/shop', requests(), /No pod .* is running/],
    ['path/shop', requests(refused), /connection refused/],
  ])('does not pass what is unknown: %s (%#)', (id, changes, message) => {
    const result = assess(changes);
    expect(result[id].status).toBe('not-tested');
    expect(result[id].message).toMatch(message);
    expect(result.view.status).toBe('not-tested');
  });

  it('fails the path only if no pod responds', () => {
    expect(assess(requests(timeout, undefined))['path/shop'].status).toBe(
      'passed',
    );
    expect(assess(requests(refused, timeout))['path/shop']).toMatchObject({
      status: 'failed',
      fix: expect.stringContaining('port 8500'),
    });
  });

  it("does not let one app's response hide another app's failure", () => {
    const both = [
      { pod: 'web-0', port: 80 },
      { ...POD, failure: { reason: 'timeout', message: 'No answer.' } },
    ];
    const paths = [{ namespace: 'shop', requests: both }];
    expect(assess({ cluster: { paths } })['path/shop']).toMatchObject({
      status: 'failed',
      message: expect.stringContaining('consul-0 on port 8500'),
    });
  });

  it('warns if Consul responds but refuses requests that need a token', () => {
    const request = { ...POD, tokenFailure: { message: 'Refused' } };
    const paths = [{ namespace: 'shop', requests: [request] }];
    expect(assess({ cluster: { paths } })['path/shop'].status).toBe('warning');
  });

  it.each([
    [{ repair: ON, backup: OFF }, 'failed'],
    [{ repair: OFF, backup: ON }, 'warning'],
    [{ repair: OFF, backup: OFF }, 'passed'],
  ])('rates a temporary database by what needs it (%#)', (more, status) => {
    const features = { create: ON, snapshots: ON, ...more };
    const { database } = assess({ features, database: { kind: 'temporary' } });
    expect(database.status).toBe(status);
  });

  it('fails a feature that is requested but disabled, and skips the others', () => {
    const features = {
      create: OFF,
      repair: { ...OFF, ...ON },
      backup: ON,
      snapshots: ON,
    };
    const { create, repair } = assess({ features });
    expect([create.status, repair.status]).toEqual(['skipped', 'failed']);
  });

  it.each([[[]], [[{ name: 'prod', type: 'unwatched' }]]])(
    'fails if no cluster is watched (%#)',
    clusters => expect(assess({ clusters }).gateway.status).toBe('failed'),
  );

  it('only warns about a setting that is used all the same', () => {
    expect(assess({ configWarnings: ['Odd.'] }).config.status).toBe('warning');
  });

  describe('tokens', () => {
    const issuedAt = '2026-11-22T09:05:00.000Z';

    it.each([
      [{ expiresAt: '2027-11-22T10:00:00.000Z' }, 'passed'],
      [{ expiresAt: '2026-11-23T10:00:00.000Z', issuedAt }, 'warning'],
      [
        { expiresAt: '2026-11-22T11:00:00.000Z', issuedAt, isFile: true },
        'passed',
      ],
      [
        { expiresAt: '2026-11-22T10:05:00.000Z', issuedAt, isFile: true },
        'warning',
      ],
    ])('shows the expiry of %j', (lifetime, status) => {
      const check = assess({ credential: { lifetime } })['repair-credential'];
      expect(check.status).toBe(status);
      expect(check.message).toContain(
        `expires at ${lifetime.expiresAt.slice(0, 10)}`,
      );
    });

    it("prints how to get a lasting token of the token's own account", () => {
      const username = 'system:serviceaccount:tools:fixer';
      const credential = {
        username,
        lifetime: { expiresAt: '2026-11-23T10:00:00.000Z' },
      };
      const { commands } = assess({ credential })['repair-credential'];
      expect(commands[0]).toMatch(
        /service-account-token.*"fixer".* -n tools apply/,
      );
    });

    it('warns about a ServiceAccount that the Kubernetes plugin shares', () => {
      const username = 'system:serviceaccount:backstage:reader';
      const credential = { isShared: true, username };
      const result = assess({ credential, denied: ['repair'] });
      expect(result['repair-rbac'].commands.join()).not.toContain('reader');
      expect(result['repair-credential'].status).toBe('warning');
    });
  });

  describe('a Consul app', () => {
    const pod = 'consul-0';
    const tokens = (...list) => ({
      usesAcls: true,
      tokens: { pod, value: { tokens: list } },
    });
    const read = { setting: 'token' };
    const repair = { setting: 'repairToken' };
    const failure = { message: 'Denied' };

    it.each([
      ['tokens', tokens(read, repair), 'passed', /repairToken has its/],
      ['tokens', tokens(), 'failed', /no token is set/],
      ['tokens', tokens(read), 'warning', /No repairToken/],
      [
        'tokens',
        tokens({ ...read, missing: ['node:read'] }, repair),
        'warning',
        /all names/,
      ],
      [
        'tokens',
        tokens(read, { ...repair, missing: ['node:write'] }),
        'failed',
        /lacks node:write/,
      ],
      [
        'tokens',
        tokens(read, { ...repair, refusal: 'ACL not found' }),
        'failed',
        /refused repairToken/,
      ],
      [
        'tokens',
        tokens(read, { ...repair, expiresAt: '2026-11-23T00:00:00Z' }),
        'warning',
        /expires at/,
      ],
      [
        'tokens',
        { usesAcls: true, tokens: { pod, failure: timeout } },
        'not-tested',
        /No response/,
      ],
      [
        'exec',
        { repair: { exec: { pod, failure } } },
        'failed',
        /Cannot run a command/,
      ],
      [
        'exec',
        { repair: { exec: { pod }, restore: { pod, failure } } },
        'warning',
        /Cannot restore/,
      ],
      ['exec', { repair: { exec: {} } }, 'not-tested', /No server is running/],
      ['snapshot', { snapshot: { pod, failure } }, 'failed', /Denied/],
      [
        'snapshot',
        { snapshot: { pod, failure: timeout } },
        'not-tested',
        /No response/,
      ],
    ])('rates %s (%#)', (id, changes, status, message) => {
      const app = {
        app: 'shop/consul',
        tokens: { pod },
        repair: { exec: { pod } },
        ...changes,
      };
      expect(
        assess({ cluster: { apps: [app] } })[`${id}/shop/consul`],
      ).toMatchObject({
        status,
        message: expect.stringMatching(message),
      });
    });

    it('does not pass the apps beyond the limit', () => {
      const { view } = assess({ cluster: { omittedApps: ['shop/more'] } });
      expect(view.status).toBe('not-tested');
    });
  });

  it('hides tokens and passwords that an error quotes', () => {
    const token = `eyJ${'a'.repeat(30)}.${'b'.repeat(2000)}`;
    const message = `Cannot use pg://me:hunter2@db or open '${token}'`;
    const failure = { reason: 'unreadable', message };
    const result = assess({ credential: { failure }, database: { failure } });
    expect(result.database.message).toContain('pg://[hidden]@db');
    expect(JSON.stringify(result.view)).not.toMatch(/hunter2|aaaa|bbbb/);
  });
});

describe('owners that the catalog lacks', () => {
  it.each([
    ['owners', /its annotation\)\.$/],
    ['administrators', /alerts of prod.shop.kv go to .*adminGroups/],
    ['nobody', /nobody gets the alerts of prod.shop.kv/],
  ])('warns if the alerts go to %s', (alertsGoTo, text) => {
    const owners = [{ owner: 'group:default/shop', namedIn: 'its annotation' }];
    const { status, message } = assess({
      unowned: [],
      missingOwners: [{ app: 'prod/shop/kv', owners, alertsGoTo }],
    }).owners;
    expect(status).toBe('warning');
    expect(message).toContain(
      'group:default/shop (prod/shop/kv: its annotation)',
    );
    expect(message).toMatch(text);
  });

  it('are listed apart from owners without members', () => {
    const owners = [
      { owner: 'group:default/gone', namedIn: 'a' },
      { owner: 'group:default/left', namedIn: 'b', hasNoMembers: true },
    ];
    const missingOwners = [{ app: 'kv', owners, alertsGoTo: 'owners' }];
    expect(assess({ unowned: [], missingOwners }).owners.message).toBe(
      'The catalog lacks these owners: group:default/gone (kv: a). These owners have no members in the catalog: group:default/left (kv: b).',
    );
  });

  it('does not pass without the catalog', () => {
    const { owners } = assess({ unowned: [], missingOwners: 'unknown' });
    expect(owners.status).toBe('not-tested');
  });
});

describe('the clock', () => {
  const date = 'Sun, 22 Nov 2026 10:00:00 GMT';

  it.each([
    [120, 121, 'warning', '120 seconds ahead'],
    [-32, -31, 'warning', '31 seconds behind'],
    [30.9, 39, 'passed', 'within 30 seconds'],
    [-39, -30, 'passed', 'within 30 seconds'],
  ])('for a request from %s s to %s s is %s', (from, to, status, text) => {
    const [sentAt, receivedAt] = [from, to].map(
      it => Date.parse(date) + it * 1000,
    );
    const { clock } = assess({
      credential: { clocks: { date, sentAt, receivedAt } },
    });
    expect(clock).toMatchObject({
      status,
      message: expect.stringContaining(text),
    });
  });

  it('is not reported without a valid header', () => {
    const clocks = { date: 'soon', sentAt: 0, receivedAt: 0 };
    expect(assess({ credential: { clocks } }).clock).toBeUndefined();
  });
});
