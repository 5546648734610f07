import { appView, consulView } from '../../__testUtils__/appView';
import { t } from '../../__testUtils__/englishText';
import { NOW } from '../../__testUtils__/now';
import { consulQuorumLost } from '../../__testUtils__/scenes';
import { boardModel } from '../board/model/board';
import { overviewModel } from '../board/overviewModel';
import { timelineModel } from '../history/timeline/model';
import { retentionFacts, volumeRows } from '../volumes/model';
import { noticesModel } from './model';
import { quorumFact, storageProblem } from './statusFactsModel';

const texts = facts => facts.map(({ text }) => text);

describe('overviewModel', () => {
  const overview = view => overviewModel(boardModel(view, t), t);
  const names = rows => rows.map(({ aspect }) => aspect);

  it('omits identifiers, and names each PVC with its size and usage', () => {
    const { aspects, shared, identities } = overview(consulView(3));
    expect(names(aspects)).toEqual(['member', 'volumes', 'pod', 'place']);
    expect(texts(identities[1].cells.member)).toEqual(['follower, voter']);
    expect(texts(identities[1].cells.place)).toEqual(['node-2', 'zone b']);
    expect(shared).toEqual([]);
    expect(texts(identities[1].cells.volumes).join()).toMatch(
      /-1,1 GiB,\d+% used$/,
    );
  });

  it('keeps the order of its rows when quorum is lost', () => {
    expect(names(overview(consulQuorumLost()).aspects).slice(0, 4)).toEqual(
      names(overview(consulView(3)).aspects),
    );
  });

  it('draws a disk as durable only while its PVC is bound and stays', () => {
    const view = consulView(3);
    view.identities[1].volumes[0].claim.phase = 'Lost';
    view.identities[2].volumes[0].claim.deletionAt = NOW;
    expect(overview(view).identities.map(it => it.isDurable)).toEqual([
      true,
      false,
      false,
    ]);
  });

  it('does not draw a hostPath as durable, because the next pod may get another node', () => {
    const view = consulView(1);
    Object.assign(view.identities[0].volumes[0], {
      claim: undefined,
      survival: 'dies-with-node',
    });
    expect(overview(view).identities[0].isDurable).toBe(false);
  });

  it('never hides a problem or an unknown fact of one replica', () => {
    const view = consulView(3);
    view.identities[0].volumes[0].usedBytes = 1000 * 1024 ** 2;
    view.identities[1].dns = { resolvable: 'unknown' };
    view.identities[2].member.seenAliveBy = [2];
    const { aspects, shared, identities } = overview(view);
    expect(shared).toEqual([]);
    expect(names(aspects).slice(4)).toEqual(['seenAlive', 'name']);
    expect(texts(identities[0].cells.volumes)).toContain('98% used');
  });
});

describe('the facts below the status', () => {
  it('count the voters', () => {
    expect(quorumFact(consulQuorumLost(), t)).toEqual({
      tone: 'bad',
      text: '1 of 3 voters, no leader',
    });
    expect(quorumFact(appView(2), t)).toBeUndefined();
  });

  it('do not count a server that does not respond as dead', () => {
    const view = consulQuorumLost();
    view.quorum.aliveVoters = 0;
    view.identities[0].reason = 'MemberUnknown';
    expect(quorumFact(view, t)).toEqual({ tone: 'bad', text: 'no leader' });
  });

  it.each([undefined, { voters: 3, aliveVoters: 0, needed: 2, sentence: '' }])(
    'report no missing leader while the voters cannot be queried: %j',
    quorum => {
      const view = { ...consulQuorumLost(), quorum };
      expect(quorumFact(view, t).tone).toBe('unknown');
    },
  );

  it('name the worst PVC, and none while all is well', () => {
    const view = appView(3);
    expect(storageProblem(view, t)).toBeUndefined();
    view.identities[0].volumes[0].fill = 'filling';
    view.identities[2].volumes[0].fill = 'full';
    expect(storageProblem(view, t)).toEqual({
      tone: 'bad',
      text: expect.stringMatching(/-2: full$/),
    });
  });
});

describe('the Volumes model', () => {
  it('has one row per PVC, also if two pods mount it', () => {
    const view = appView(3);
    view.identities[2].volumes = view.identities[1].volumes;
    const [first, ...others] = volumeRows(view, t);
    expect(first).toMatchObject({
      size: '1 GiB',
      storageClass: 'local-path',
      reclaimPolicy: 'Delete',
    });
    expect(texts(first.usage)).toEqual(['310 MiB of 1 GiB used']);
    expect(texts(first.durability)).toContain('pinned to node-1');
    expect(others.map(({ replicas }) => replicas)).toEqual([
      'store-1, store-2',
    ]);
  });

  it.each([
    ['protected', 'yes', 'plain'],
    ['protected', 'no', 'warn'],
    ['failing', 'yes', 'warn'],
  ])(
    'warns of a lost node only if no copy covers it: %s, %s',
    (state, answer, tone) => {
      const view = appView(1, { copies: undefined });
      const [volume] = view.identities[0].volumes;
      volume.survival = 'dies-with-node';
      view.protection = {
        state,
        volumes: [{ name: volume.claim.name, node: { answer } }],
      };
      expect(volumeRows(view, t)[0].durability[0].tone).toBe(tone);
    },
  );

  it('lists data paths without a PVC, which have no retention policy', () => {
    const view = consulQuorumLost();
    expect(volumeRows(view, t).map(row => row.volume[0].text)).toEqual(
      Array(3).fill('No PVC (container filesystem)'),
    );
    expect(retentionFacts(view, t)).toEqual([]);
  });

  it('marks the PVC that lost its data', () => {
    const view = appView(1);
    view.identities[0].volumes[0].earlierData = 'lost';
    expect(texts(volumeRows(view, t)[0].volume)).toContain('Earlier data lost');
  });

  it('shows the StorageClass of an unreadable PVC as unknown', () => {
    const view = appView(1);
    view.identities[0].volumes[0].claim = { name: 'data', phase: 'Unknown' };
    expect(volumeRows(view, t)[0].storageClass).toBe('unknown');
  });

  it('warns of a retention policy that deletes PVCs', () => {
    const view = appView(1);
    view.set.claimRetention = { whenScaled: 'Delete', whenDeleted: 'Retain' };
    expect(retentionFacts(view, t).map(({ key, tone }) => [key, tone])).toEqual(
      [
        ['whenScaled', 'warn'],
        ['whenDeleted', 'plain'],
      ],
    );
  });
});

it('states one cause once, however many resources it affects', () => {
  const notLive = ['pods', 'nodes', 'events', 'services'].map(resource => ({
    resource,
    state: 'stale',
    since: NOW,
    message: 'It is down.',
  }));
  expect(noticesModel({ notLive }, t)).toHaveLength(1);
});

it("folds an operation's events into its row, except for an alarm", () => {
  const entry = (sentence, more) => ({
    at: NOW,
    lane: 'member',
    sentence,
    evidence: [],
    ...more,
  });
  const run = { lane: 'action', evidence: [{ object: 'repair/1' }] };
  const rows = timelineModel(
    consulView(3).ref,
    [
      entry('ended', run),
      entry('joined'),
      entry('alarm', { state: 'needs-person' }),
      entry('started', run),
      entry('earlier'),
    ],
    t,
  );
  expect(rows.filter(it => it.within).map(it => it.what.text)).toEqual([
    'joined',
    'started',
  ]);
  expect(rows[0].folds).toBe(2);
});

it('keeps a cluster that is read as a whole in the fix for a denial', () => {
  const ref = { cluster: 'prod', namespace: 'shop', name: 'db' };
  const commandOf = (isClusterWide?: true) => {
    const notLive = [{ resource: 'pods', state: 'forbidden', isClusterWide }];
    return noticesModel({ ref, notLive }, t)[0].command;
  };
  expect(commandOf(true)).toContain('--read-all');
  expect(commandOf()).not.toContain('--read-all');
});
