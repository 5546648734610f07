import { mockApis } from '@backstage/frontend-test-utils';
import { MemberHealthView } from '@stateful-apps/backstage-plugin-common';
import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { appView } from '../../../__testUtils__/appView';
import { identityView } from '../../../__testUtils__/identityView';
import { asTranslate } from '../../../translations/Translate';
import { statefulAppsTranslationRef } from '../../../translations/translationRef';
import { quorumFact } from '../../app/statusFactsModel';
import { fleetRow } from '../../fleet/model';
import { overviewModel } from '../overviewModel';
import { boardModel } from './board';

const snapshot = mockApis
  .translation()
  .getTranslation(statefulAppsTranslationRef);
if (!snapshot.ready) throw new Error('The English text is there at once');
const t = asTranslate(snapshot.t);

const HEALTHS: MemberHealthView[] = [
  {
    role: 'leader',
    lag: 0,
    problems: [{ severity: 'critical', message: 'Full.' }],
  },
  { role: 'follower', lag: 7000, isBehind: true, id: 'a1', applied: 9 },
  { role: 'learner', hasLeader: false },
  { role: 'unknown', error: 'No response.' },
];

const view = {
  ...appView(4),
  kind: 'other' as const,
  provider: 'etcd',
  quorum: { sentence: 'Quorum unknown.' },
  identities: HEALTHS.map((health, ordinal) => ({
    ...identityView(ordinal, 'store'),
    health,
  })),
};

describe('an app with a member health provider', () => {
  it("has each member's role, lag and problems on the board", () => {
    const { identities } = overviewModel(boardModel(view, t), t);
    const cells = identities.map(({ cells: { member = [] } }) =>
      member.map(({ text, tone }) => `${text} [${tone}]`),
    );
    expect(cells).toEqual([
      ['leader [good]', 'Full. [bad]'],
      ['follower [plain]', '7000 entries behind [warn]'],
      ['learner (non-voter) [busy]', 'has no leader [bad]'],
      ['role unknown [unknown]', 'query failed [unknown]'],
    ]);
  });

  it('shows an unknown quorum as unknown below the status and the fleet', () => {
    expect(quorumFact(view, t)).toMatchObject({
      tone: 'unknown',
    });
    expect(fleetRow(summarizeApp(view), t)).toMatchObject({
      kind: 'etcd',
      canLose: t('fleet.canLoseUnknown'),
    });
  });
});
