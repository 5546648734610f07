import { mockApis } from '@backstage/frontend-test-utils';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { assessApp, loadFixture } from '@stateful-apps/engine/testUtils';
import { appView, consulView } from '../../__testUtils__/appView';
import { identityView } from '../../__testUtils__/identityView';
import { consulQuorumLost } from '../../__testUtils__/scenes';
import { failureModel } from '../../model/failureModel';
import { formatAge, formatBytes, formatTime } from '../../model/format';
import { acceptLossCommand, headlineModel } from '../../model/headlineModel';
import {
  sentenceAfter,
  summarySentence,
  visibleSentence,
  visibleText,
} from '../../model/text';
import { asTranslate } from '../../translations/Translate';
import { statefulAppsTranslationRef } from '../../translations/translationRef';
import { quorumFact } from '../app/statusFactsModel';
import { boardModel } from './model/board';
import { volumeFacts } from './model/volumes';

const snapshot = mockApis
  .translation()
  .getTranslation(statefulAppsTranslationRef);
if (!snapshot.ready) throw new Error('The English text is there at once');
const t = asTranslate(snapshot.t);

it.each([
  ['consul', '/tmp', true, 'quiet'],
  ['consul', '/consul/data/raft', true, 'warn'],
  ['consul', '/tmp', undefined, 'warn'],
  ['other', '/tmp', true, 'warn'],
])(
  "shows %s's emptyDir at %s, with holdsData %s on its PVC, as %s",
  (kind, mountPath, holdsData, tone) => {
    const view = assessApp(loadFixture('consul-persistent-healthy'));
    const [identity] = view.identities;
    const volumes = [
      { ...identity.volumes[0], holdsData },
      {
        name: 'extra',
        source: 'emptyDir',
        survival: 'dies-with-pod',
        mountPath,
      },
    ];
    expect(volumeFacts({ ...identity, volumes }, { kind }, t)).toContainEqual(
      expect.objectContaining({ key: 'extra/survival', tone }),
    );
  },
);

describe('visibleText', () => {
  it('shows deceptive characters as code points, and keeps other text', () => {
    expect(visibleText('consul-0 – é 日本 🙂')).toBe('consul-0 – é 日本 🙂');
    expect(visibleText('a\u001b[31mred\u0000')).toBe(
      'a⟨U+001B⟩[31mred⟨U+0000⟩',
    );
    expect(visibleText('a\u202eb\u200bc\ufeffd')).toBe(
      'a⟨U+202E⟩b⟨U+200B⟩c⟨U+FEFF⟩d',
    );
    expect(visibleText('two\nlines')).toBe('two lines');
    expect(visibleText('x'.repeat(5_000))).toHaveLength(4_097);
  });
});

describe('visibleSentence', () => {
  it('shows timestamps in local time', () => {
    const at = '2026-11-22T10:02:31.118Z';
    const sentence = visibleSentence(`Written after ${at}, and lost.`);
    expect(sentence).toBe(`Written after ${formatTime(at)}, and lost.`);
    expect(sentence).not.toContain('118Z');
  });
});

describe('formatAge', () => {
  it.each([
    [-5_000, '0 s'],
    [59_999, '59 s'],
    [60_000, '1 min'],
    [3_600_000, '1 h'],
    [47 * 3_600_000, '47 h'],
    [48 * 3_600_000, '2 d'],
  ])('%d ms is %s', (milliseconds, text) => {
    expect(formatAge(milliseconds, t)).toBe(text);
  });
});

describe('formatBytes', () => {
  it.each([
    [0, '0 B'],
    [1023, '1023 B'],
    [1536, '1.5 KiB'],
    [1024 ** 3, '1 GiB'],
    [5.25 * 1024 ** 4, '5.3 TiB'],
  ])('%d is %s', (bytes, text) => {
    expect(formatBytes(bytes)).toBe(text);
  });
});

describe('sentenceAfter', () => {
  it('does not repeat the status label', () => {
    expect(sentenceAfter('Healthy', 'Healthy. Can lose 1.')).toBe(
      'Can lose 1.',
    );
    expect(sentenceAfter('Unknown', 'Unknown: still loading pods.')).toBe(
      'Still loading pods.',
    );
    expect(sentenceAfter('Healthy', 'Healthy.')).toBe('Healthy.');
    expect(sentenceAfter('Healing', 'Healthy soon.')).toBe('Healthy soon.');
  });
});

describe('summarySentence', () => {
  const sentenceOf = (view: AppView) => summarySentence(summarizeApp(view), t);

  it('builds the status message of a healthy app', () => {
    expect(sentenceOf(consulView(3))).toBe('Tolerates 1 server failure.');
    expect(sentenceOf(consulView(5))).toBe('Tolerates 2 server failures.');
    expect(sentenceOf(consulView(1))).toBe(
      'One more server failure stops writes.',
    );
    expect(sentenceOf(appView(1))).toBe('1 replica is ready.');
    expect(sentenceOf(appView(3))).toBe('3 replicas are ready.');
  });

  it('uses the status message from the backend for other apps', () => {
    const view = consulView(3);
    view.verdict = {
      ...view.verdict,
      state: 'healing',
      reason: 'RollingUpdate',
      sentence: 'Updating consul-1.',
    };
    expect(sentenceOf(view)).toBe('Updating consul-1.');
  });
});

describe('headlineModel', () => {
  it('shows the failure tolerance, except after data loss', () => {
    const lost = consulQuorumLost();
    expect(headlineModel(lost, t).quorum).toBe(lost.quorum?.sentence);
    const empty = assessApp(loadFixture('consul-recreated-empty'), 1);
    expect(empty.quorum?.sentence).toBe('Can tolerate 1 more server failure.');
    expect(headlineModel(empty, t).quorum).toBeUndefined();
  });

  it('shows timestamps in local time, and repeats nothing', () => {
    const at = '2026-11-22T10:02:31Z';
    const view = consulView(3);
    view.quorum!.sentence = `No leader since ${at}.`;
    const sentence = `No leader since ${formatTime(at)}.`;
    expect(headlineModel(view, t).quorum).toBe(sentence);
    view.verdict.sentence = `Quorum lost. ${view.quorum!.sentence}`;
    expect(headlineModel(view, t)).toMatchObject({
      sentence: `Quorum lost. ${sentence}`,
      quorum: undefined,
    });
  });
});

describe('failureModel', () => {
  const failure = (statusCode?: number) =>
    failureModel(Object.assign(new Error('why'), { statusCode }), t);

  it('suggests a next step for each kind of error', () => {
    expect(failure(403)).toMatchObject({ kind: 'not-allowed' });
    expect(failure(403).next).toContain('stateful-apps.app.read');
    expect(failure(404).next).toContain('plugin is not installed');
    expect(failure(400).next).toContain('rejected the request');
    expect(failure().next).toContain('did not respond');
    expect(failure(500).details).toBe('why');
  });
});

describe('boardModel', () => {
  const texts = (board: ReturnType<typeof boardModel>, ordinal: number) =>
    Object.values(board.identities[ordinal].cells)
      .flat()
      .map(({ text }) => text);

  it('has the rows of its kind of app', () => {
    const aspects = (kind: 'consul' | 'web' | 'other') =>
      boardModel(appView(1, { kind }), t).aspects.map(({ aspect }) => aspect);
    expect(aspects('consul').slice(4)).toEqual(['member', 'seenAlive']);
    expect(aspects('web').slice(4)).toEqual(['page']);
    expect(aspects('other').slice(4)).toEqual([]);
  });

  it('counts only responding servers as not seeing a member', () => {
    const view = consulView(3);
    // consul-2 did not respond, so its view is unknown.
    for (const { member } of view.identities) {
      if (member) member.seenAliveBy = [0, 1];
    }
    view.identities[2].member!.seenAliveBy = [0];
    const board = boardModel(view, t);
    expect(texts(board, 0)).toContain('2 of 2');
    expect(texts(board, 2)).toEqual(
      expect.arrayContaining(['1 of 2', 'not by consul-1']),
    );
  });

  it('never shows an unknown value as healthy', () => {
    const view = consulView(1);
    view.identities[0] = identityView(0, 'consul', {
      member: undefined,
      volumes: [],
      dns: { resolvable: 'unknown' },
    });
    const { cells } = boardModel(view, t).identities[0];
    const toneOf = (aspect: 'member' | 'seenAlive' | 'name') =>
      cells[aspect]!.at(-1)!.tone;
    expect(toneOf('member')).toBe('unknown');
    expect(toneOf('seenAlive')).toBe('unknown');
    expect(toneOf('name')).toBe('unknown');
  });

  it('has the pod UID and the inode usage as details', () => {
    const view = appView(1);
    const [identity] = view.identities;
    identity.volumes[0].inodesUsed = 120;
    identity.volumes[0].inodes = 65_536;
    const { cells } = boardModel(view, t).identities[0];
    expect(cells.pod![0].detail).toBe(`UID ${identity.pod!.uid}`);
    const used = cells.volumes!.find(({ gauge }) => gauge);
    expect(used?.detail).toBe('120 of 65536 inodes used');
  });

  it('does not show the disk under a PVC as its capacity', () => {
    const view = appView(1);
    view.identities[0].volumes[0].capacityBytes = 40 * 1024 ** 3;
    view.identities[0].volumes[0].sharedDisk = true;
    view.identities[0].volumes[0].usedPercent = 80;
    const { cells } = boardModel(view, t).identities[0];
    expect(cells.volumes!.find(({ gauge }) => gauge)?.text).toBe(
      '310 MiB used, on a shared disk of 40 GiB that is 80% full',
    );
  });

  it('shows the time left, a failed resize and the size of the template', () => {
    const view = appView(1);
    const [volume] = view.identities[0].volumes;
    Object.assign(volume, {
      fill: 'filling',
      usedPercent: 90,
      fullInSeconds: 260_000,
    });
    volume.claim!.resize = { state: 'failed', sentence: 'Too large.' };
    volume.claim!.templateBytes = 2 * 1024 ** 3;
    expect(boardModel(view, t).identities[0].cells.volumes).toEqual(
      expect.arrayContaining(
        [
          { text: 'full in about 3 days', tone: 'warn' },
          { text: 'resize failed', tone: 'bad', detail: 'Too large.' },
          { text: 'the template has 2 GiB', tone: 'warn' },
        ].map(fact => expect.objectContaining(fact)),
      ),
    );
  });

  it('shows a missing PVC as an error, unless the next pod creates it', () => {
    const view = appView(3);
    for (const { name, volumes } of view.identities) {
      volumes[0].claim = {
        name: `${volumes[0].name}-${name}`,
        phase: 'Missing',
      };
    }
    view.identities[1].volumes[0].claim!.comesWithPod = true;
    const tones = boardModel(view, t).identities.map(
      ({ cells }) =>
        cells.volumes!.find(({ key }) => key.endsWith('/claim'))?.tone,
    );
    expect(tones).toEqual(['bad', 'busy', 'bad']);
  });

  it('explains why the usage of a PVC is unknown', () => {
    const view = appView(1, { usageUnknown: 'The kubelet is not asked.' });
    const [identity] = view.identities;
    const [volume] = identity.volumes;
    const unknown = () =>
      boardModel(view, t).identities[0].cells.volumes!.find(
        ({ text }) => text === 'usage unknown',
      );
    expect(unknown()).toBeUndefined();
    delete volume.usedBytes;
    expect(unknown()).toMatchObject({
      tone: 'unknown',
      detail: 'The kubelet is not asked.',
    });
    delete view.usageUnknown;
    expect(unknown()?.detail).toMatch(
      /^The kubelet has reported no recent statistics for this volume/,
    );
    const { pod } = identity;
    delete identity.pod;
    expect(unknown()).toBeUndefined();
    identity.pod = pod;
    delete volume.claim;
    expect(unknown()).toBeUndefined();
  });

  it('shows the position of a pod in a rollout', () => {
    const view = appView(4);
    view.identities[1].turn = { at: 2, of: 3 };
    expect(texts(boardModel(view, t), 1)).toContain(
      'position 2 of 3 in the rollout',
    );
  });

  it.each([
    ['web', 'UID d4cc800c-b498. PVC: unchanged.'],
    ['consul', 'UID d4cc800c-b498. PVC: unchanged. Consul node ID: new.'],
  ] as const)('names the pod that was replaced (%s)', (kind, detail) => {
    const view = appView(1, { kind });
    view.identities[0].replaced = {
      at: view.asOf,
      fromUid: 'd4cc800c-b498',
      toUid: view.identities[0].pod!.uid,
      claim: 'same',
      nodeId: 'new',
    };
    expect(boardModel(view, t).identities[0].cells.pod).toContainEqual(
      expect.objectContaining({
        text: 'replaced the pod with UID d4cc800c…',
        detail,
      }),
    );
  });

  it('shows the requested and actual size of a PVC if they differ', () => {
    const view = appView(1);
    expect(texts(boardModel(view, t), 0)).toContain('1 GiB, local-path');
    view.identities[0].volumes[0].claim!.requestedBytes = 2 * 1024 ** 3;
    expect(texts(boardModel(view, t), 0)).toContain(
      'requests 2 GiB, has 1 GiB, local-path',
    );
  });

  it('warns of a failing page, but not of a page that requires a login', () => {
    const toneOf = (status: number) => {
      const view = appView(1, { kind: 'web' });
      view.identities[0].page = { status };
      return boardModel(view, t).identities[0].cells.page![0].tone;
    };
    expect([200, 401, 503].map(toneOf)).toEqual(['quiet', 'quiet', 'warn']);
  });

  it('formats dates in the locale of the user', () => {
    // Arabic dates contain direction marks, which are escaped in untrusted
    // text.
    const date = '22\u200f/11\u200f/2020';
    jest.spyOn(Date.prototype, 'toLocaleString').mockReturnValue(date);
    const at = '2020-11-22T10:02:31Z';
    const why = `Not since ${at}.`;
    const view = appView(1, { kind: 'web' });
    const [identity] = view.identities;
    identity.pod!.deletionAt = at;
    identity.dns = { resolvable: 'no', why };
    identity.volumes[0].claim!.why = why;
    identity.page = { error: why };
    const dated = texts(boardModel(view, t), 0).filter(text =>
      text.includes(date),
    );
    jest.restoreAllMocks();
    expect(dated).toHaveLength(4);
  });

  it('has a source for every value', () => {
    for (const identity of boardModel(consulView(3), t).identities) {
      for (const fact of Object.values(identity.cells).flat()) {
        expect(fact.sources.length).toBeGreaterThan(0);
        for (const { object, field } of fact.sources) {
          expect(object).not.toBe('');
          expect(field).not.toBe('');
        }
      }
    }
  });
});

it('keeps the command that gives up the data out of the next step', () => {
  const view = consulQuorumLost();
  view.verdict = {
    ...view.verdict,
    reason: 'RecreatedEmpty',
    next: { sentence: 'Restore.', command: 'annotate' },
  };
  expect(headlineModel(view, t).next.command).toBeUndefined();
  expect(acceptLossCommand(view)).toBe('annotate');
});

it('warns while a lost server is not a voter again', () => {
  const view = consulQuorumLost();
  view.verdict.state = 'healing';
  view.quorum = { leader: 'consul-0', voters: 2, aliveVoters: 2 };
  expect(quorumFact(view, t).tone).toBe('warn');
});

it('shows the probe output that the backend sent', () => {
  const view = consulQuorumLost();
  view.identities[1].probeOutput = 'Sealed';
  expect(headlineModel(view, t).probe).toEqual({
    pod: 'consul-1',
    output: 'Sealed',
  });
});

it('folds the probe output under the evidence during an operation', () => {
  const view = consulQuorumLost();
  view.identities[1].probeOutput = 'Refused';
  view.operation = { state: 'running' };
  const { probe, evidence } = headlineModel(view, t);
  expect(probe).toBeUndefined();
  expect(evidence.at(-1)).toMatchObject({
    object: 'Pod/consul-1',
    value: 'Refused',
  });
});

it.each([
  ['healthy', 'Healthy', undefined],
  ['healing', 'Healing', undefined],
  ['healing', 'Electing', 'Electing'],
])(
  'shows the reason of %s (%s) only if it says more',
  (state, reason, shown) => {
    const view = consulView(3);
    Object.assign(view.verdict, { state, reason });
    expect(headlineModel(view, t).reason).toBe(shown);
  },
);

describe('the leader on the board and in the summary', () => {
  const shown = (view: AppView) =>
    JSON.stringify([boardModel(view, t), quorumFact(view, t)]);

  it('is stepping down once the quorum is lost', () => {
    const view = consulQuorumLost();
    view.identities[0].member!.raft = 'leader';
    expect(shown(view)).toContain('no leader');
    expect(shown(view)).toContain('stepping down, voter');
    expect(shown(view)).not.toMatch(/"leader, voter|"isLeader":true/);
    expect(shown(consulView(3))).toContain('"leader, voter');
  });

  it('is not missing if two servers lead', () => {
    const view = consulView(3);
    view.verdict = { ...view.verdict, reason: 'TwoLeaders' };
    delete view.quorum!.leader;
    expect(shown(view)).toContain('more than one leader');
    expect(shown(view)).not.toContain('no leader');
  });
});
