import { ConsulModel, ModelOptions } from './__testUtils__/ConsulModel';

const ORIGINAL = { data: 'original', index: 100 };
const FOREIGN = { data: 'foreign', index: 5 };
/** A new cluster that no rule on terms and logs reveals. */
const AHEAD = { term: 9, index: 5_000 };

const watched = (options?: ModelOptions) => new ConsulModel(options).observe();
const reasonOf = (consul: ConsulModel) => consul.observe().verdict().reason;
const hideId = probe => delete probe.clusterId;

function rejectToken(probe) {
  for (const key of ['nodeId', 'raft', 'raftServers', 'members', 'config'])
    delete probe[key];
  const error = { endpoint: 'GET /v1/agent/self', message: 'ACL not found' };
  probe.errors = [{ ...error, kind: 'acl', rejectedTokenSource: 'config' }];
}

describe('another cluster ID', () => {
  it.each([false, true])(
    'is a loss on new servers (fixed node IDs: %s)',
    hasFixedNodeIds => {
      const consul = watched({ hasFixedNodeIds });
      expect(reasonOf(consul.resume().loseAll(AHEAD))).toBe('RecreatedEmpty');
      expect(consul.record).toMatchObject({
        clusterId: { id: 'original' },
        highest: { lastIndex: 5_000 },
        lost: { highest: { lastIndex: 100 } },
      });
    },
  );

  it('is a loss if it is shown only later', () => {
    const consul = watched().loseAll(AHEAD);
    consul.distort = hideId;
    expect(reasonOf(consul)).toBe('Healthy');
    consul.distort = () => {};
    expect(reasonOf(consul)).toBe('RecreatedEmpty');
  });

  it.each<[string, (consul: ConsulModel) => unknown]>([
    ['a process still runs', it => it.replace([0, 1])],
    ['a server kept its PVC', it => it.replace([0, 1]).replace([2], true)],
  ])('is a restore if %s', (_, replace) => {
    const consul = watched().restore(FOREIGN);
    replace(consul);
    expect(reasonOf(consul)).toBe('Healthy');
    expect(consul.record).toMatchObject({
      clusterId: { id: 'foreign' },
      restoredAt: expect.any(String),
    });
  });

  it('is a restore on servers without PVCs that still run', () => {
    const consul = new ConsulModel();
    consul.distort = probe => delete probe.config;
    expect(consul.observe().restore(FOREIGN).observe().record?.lost).toBe(
      undefined,
    );
  });

  it('waits for a silent server that may have kept its data', () => {
    const consul = watched().restore(FOREIGN).replace([0, 1]);
    consul.distort = (probe, ordinal) => ordinal === 2 && delete probe.leader;
    expect(consul.observe().record?.lost).toBeUndefined();
  });

  it('is a loss in a cluster that rejects the token, and ends with a restore', () => {
    const consul = watched().loseAll();
    consul.distort = rejectToken;
    expect(reasonOf(consul)).toBe('RecreatedEmpty');
    consul.distort = () => {};
    expect(reasonOf(consul.restore(ORIGINAL))).toBe('Healthy');
  });

  it('is a restore on running servers that now reject the token', () => {
    const consul = watched().restore(FOREIGN);
    consul.distort = rejectToken;
    consul.observe().replaceInTurn().distort = () => {};
    expect(reasonOf(consul)).toBe('Healthy');
  });

  it('is not used in a secondary datacenter', () => {
    const consul = watched();
    consul.distort = probe => Object.assign(probe, { primaryDatacenter: 'dc' });
    expect(consul.loseAll(AHEAD).observe().record).not.toHaveProperty('lost');
    expect(consul.record).not.toHaveProperty('clusterId');
  });
});

it('changes nothing in a steady app', () => {
  const consul = watched();
  const { record } = consul;
  expect(consul.observe().record).toBe(record);
});

describe('a record without an ID', () => {
  function upgraded(prepare: (consul: ConsulModel) => unknown) {
    const consul = new ConsulModel();
    consul.distort = hideId;
    prepare(consul.observe());
    consul.observe().resume().distort = () => {};
    return consul;
  }

  it('gets one without a loss', () => {
    const consul = upgraded(it => it.replaceInTurn());
    expect(reasonOf(consul)).toBe('Healthy');
    expect(consul.record?.clusterId?.id).toBe('original');
  });

  it('gets none during a loss, and says how to end that', () => {
    const consul = upgraded(it => it.loseAll());
    expect(reasonOf(consul)).toBe('RecreatedEmpty');
    expect(consul.verdict().next?.sentence).toContain('restore by hand');
    expect(reasonOf(consul.restore(ORIGINAL))).toBe('RecreatedEmpty');
    expect(reasonOf(consul.accept())).toBe('Healthy');
    expect(consul.record?.clusterId?.id).toBe('original');
  });
});

describe('a loss', () => {
  it('ends when the first lost ID returns', () => {
    const consul = watched().loseAll().observe();
    const between = { data: consul.data, index: consul.index };
    expect(consul.verdict().next?.sentence).not.toContain('restore by hand');
    consul.loseAll().observe();
    for (const backup of [between, FOREIGN])
      expect(reasonOf(consul.restore(backup))).toBe('RecreatedEmpty');
    expect(reasonOf(consul.restore(ORIGINAL))).toBe('Healthy');
  });

  it('of newer writes does not end with the ID of the outdated data', () => {
    const consul = watched();
    const { highest } = consul.record!;
    consul.record!.lost = { at: highest.at, highest, outdated: 'former' };
    consul.rebuild(() => consul.observe());
    expect(reasonOf(consul)).toBe('OutdatedDataLead');
  });

  it('does not end with a pinned ID', () => {
    const consul = watched({ id: 'pinned' }).loseAll().observe();
    expect(reasonOf(consul.restore(ORIGINAL))).toBe('RecreatedEmpty');
    expect(consul.verdict().next?.sentence).toContain('restore by hand');
  });

  it('stays ended after its acceptance, although the ID is shown late', () => {
    const consul = watched().loseAll().observe().accept();
    consul.distort = hideId;
    consul.observe().replaceInTurn().distort = () => {};
    expect(reasonOf(consul)).toBe('Healthy');
  });

  it('is reported again if the accepted data is lost unobserved', () => {
    const consul = watched().loseAll().observe().accept().loseAll(AHEAD);
    expect(reasonOf(consul)).toBe('RecreatedEmpty');
  });
});

describe.each(['random', 'none'] as const)('a rebuild (ID: %s)', id => {
  const rebuild = (consul: ConsulModel) =>
    consul.rebuild(() => consul.observe());

  it('reports no loss of its own, whether observed or not', () => {
    expect(reasonOf(rebuild(watched({ id })))).toBe('Healthy');
    expect(reasonOf(watched({ id }).rebuild())).toBe('Healthy');
  });

  it('leaves an earlier loss as it was', () => {
    const consul = watched({ id }).loseAll().observe();
    const { lost } = consul.record!;
    expect(rebuild(consul).observe().record?.lost).toEqual(lost);
  });

  it('hides no earlier loss that this backend missed', () => {
    const consul = watched({ id }).loseAll().rebuild();
    expect(reasonOf(consul)).toBe('RecreatedEmpty');
  });

  it('hides no later loss', () => {
    for (const consul of [rebuild(watched({ id })), watched({ id }).rebuild()])
      expect(reasonOf(consul.loseAll())).toBe('RecreatedEmpty');
  });
});
