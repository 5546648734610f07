import { HEALTH_STATES } from '@stateful-apps/backstage-plugin-common';
import { compareApps } from '@stateful-apps/backstage-plugin-common/internal';
import * as fc from 'fast-check';
import { appList } from '../../__testUtils__/appList';
import { namedApp } from '../../__testUtils__/namedApp';
import { applyFleetChanges } from './fleetData';
import { Translate } from '../../translations/Translate';
import { appAppearance } from '../../model/appearance';
import { troublesOf } from '../../model/troubles';

const t = ((key: string) => key) as Translate;
const base = namedApp('app');
const status = fc.constantFrom(...HEALTH_STATES.map(state => ({ state })), {
  state: 'healthy' as const,
  reason: 'VolumeFilling' as const,
});

function listOf(statuses: object[]) {
  return appList(
    statuses.map((it, index) => ({
      ...base,
      ref: { ...base.ref, name: `app-${index}` },
      verdict: { ...base.verdict, ...it },
    })),
  );
}

it('moves a streamed app between the counts of protection and tests', () => {
  const protection = { state: 'failing', test: { state: 'failed' } };
  const restoreTests = { never: 1, failed: 0 };
  const list = applyFleetChanges(appList([base], { restoreTests }), {
    type: 'changes',
    changed: appList([{ ...base, protection }]).items,
    removed: [],
  });
  expect(list).toMatchObject({
    protection: { failing: 1, unknown: 0, unprotected: 0 },
    restoreTests: { never: 0, failed: 1 },
  });
});

it('has the label of every app that needs attention, in the order of the rows, also after streamed changes', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(status, status)),
      fc.nat(2),
      (pairs, gone) => {
        const after = pairs.map(it => it[1]);
        const list = applyFleetChanges(listOf(pairs.map(it => it[0])), {
          type: 'changes',
          revision: 2,
          asOf: base.asOf,
          changed: listOf(after).items,
          removed: [{ ...base.ref, name: `app-${gone}` }],
        });
        expect(
          troublesOf(list, t).flatMap(it => Array(it.count).fill(it.word)),
        ).toEqual(
          list.items
            .filter(it => it.state !== 'healthy' || it.isFilling)
            .sort(compareApps())
            .map(it => appAppearance(it, t).word),
        );
      },
    ),
  );
});
