import { mockServices } from '@backstage/backend-test-utils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { statefulAppsAppReadPermission } from '@stateful-apps/backstage-plugin-common';
import {
  ANNOTATION_RECREATION,
  appUidOf,
  StatefulSetFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { openFileDatabase } from '../../__testUtils__/openFileDatabase';
import { AppAuthorizer } from '../../auth/AppAuthorizer';
import { AppOwners, OwnedApp } from '../../auth/owners';
import { openDatabase } from '../../lib/database/openDatabase';
import { AppStore } from '../../status/AppStore';
import { Recreations } from '../../status/Recreations';
import { SetOrigins } from '../../status/SetOrigins';
import { DatabaseRepairJournal } from '../journal/DatabaseRepairJournal';

const inputs = quorumLostInputs();
const { ref, statefulSet: first } = inputs;
const run = approvedRun(inputs);
const clock = new ManualClock();

let database: Awaited<ReturnType<typeof openFileDatabase>>;
let recreations: Recreations;
let id: string;

beforeAll(async () => {
  database = await openFileDatabase();
  const { knex } = database;
  await openDatabase(mockServices.database({ knex, migrations: {} }));
  await new DatabaseRepairJournal(knex).add(run);
  recreations = new Recreations(knex);
  id = await recreations.announce(run.id, inputs);
});
afterAll(() => database.close());

/** The facts as a newly started backend completes them. */
async function seen(
  uid: string,
  annotation: string,
): Promise<StatefulSetFacts> {
  const set = {
    ...first,
    uid,
    creationTimestamp: '2030-01-01T00:00:00Z',
    annotations: { [ANNOTATION_RECREATION]: annotation },
  };
  return new Promise(resolve => {
    const origins: SetOrigins = new SetOrigins({
      recreations,
      clock,
      logger: mockServices.logger.mock(),
      onLoaded: () => resolve(origins.complete(set)),
    });
    expect(origins.isKnown(ref, set)).toBe(false);
  });
}

it('continues the app only in the first StatefulSet with the announced ID', async () => {
  expect(await recreations.announce(run.id, inputs)).toBe(id);
  expect(appUidOf(await seen('guessing', run.id))).toBe('guessing');
  expect(await seen('second', id)).toMatchObject({
    uid: 'second',
    firstUid: first.uid,
    creationTimestamp: first.creationTimestamp,
  });
  expect(appUidOf(await seen('copied', id))).toBe('copied');
  expect(appUidOf(await seen('second', id))).toBe(first.uid);
});

it('continues the app after its cluster is renamed', async () => {
  await seen('second', id);
  const renamed = { ...ref, cluster: 'renamed' };
  expect(await recreations.claim(renamed, id, 'copied')).toBeUndefined();
  expect(await recreations.claim(renamed, id, 'second')).toMatchObject({
    firstUid: first.uid,
  });
});

it("keeps the owner's access while the StatefulSet is absent, and only then", async () => {
  const authorizer = new AppAuthorizer({
    permissions: mockServices.permissions.mock({
      authorizeConditional: async () => [
        { result: AuthorizeResult.CONDITIONAL } as never,
      ],
    }),
    matches: (_, app) => app!.owners.includes('anna'),
    owners: {
      load: async () => {},
      of: (app?: OwnedApp) => (app ? ['anna'] : []),
    } as unknown as AppOwners,
    store: new AppStore(clock),
    recreations,
  });
  const refusal = (setUid: string) =>
    authorizer.refusalOf(
      statefulAppsAppReadPermission,
      ref,
      {} as never,
      setUid,
    );
  expect(await refusal(first.uid)).toBeUndefined();
  expect(await refusal('earlier')).toMatch(/Permission denied/);
  await database.knex('repairs').update({ state: 'done' });
  expect(await refusal(first.uid)).toMatch(/Permission denied/);
});
