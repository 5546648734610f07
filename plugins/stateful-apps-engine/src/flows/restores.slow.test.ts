import * as fc from 'fast-check';
import { Data, RestoredApp } from '../operations/__testUtils__/RestoredApp';

const KINDS = ['write', 'snapshot', 'scale', 'restore', 'undo'];
const event = fc.tuple(
  fc.constantFrom(...KINDS, ...KINDS, 'expand', 'lose', 'loseAll', 'delete'),
  fc.nat(11),
);

/** Every request that the statuses offer. */
function suggested(app: RestoredApp) {
  const { verdict, identities } = app.view();
  return [verdict, ...identities].flatMap(it => it.next?.requests ?? []);
}

function expectServed(app: RestoredApp, data: Data): void {
  expect(app.served).toEqual(app.served.map(() => data));
}

/** Restores a set, and returns its data. `first` is its snapshot or PVC of the first replica. */
function restore(app: RestoredApp, snapshot: string, first: string): Data {
  const data = app.data.get(first)!;
  // An undo reopens the loss that its restore had ended.
  const mayHaveLoss = app.view().loss ?? snapshot.startsWith('replaced-');
  expect(app.operate({ repair: 'restore-volumes', snapshot })).toBe(true);
  expectServed(app, data);
  expect(mayHaveLoss ? undefined : app.view().loss).toBeUndefined();
  return data;
}

/** Loses every volume, follows the status, and returns the data that this brings back. */
function recover(app: RestoredApp, wanted: Data): Data {
  app.lose(...app.served.map((_, it) => `data-db-${it}`));
  const [request] = suggested(app);
  expect(request).toMatchObject({ repair: 'restore-volumes' });
  expect(app.operate(request)).toBe(true);
  const [data] = app.served;
  expect(data).not.toEqual([]);
  expect(data).toEqual(wanted.slice(0, data.length));
  return data;
}

it('keeps the data of the chosen set after a restore, whatever follows it', async () => {
  const seen = { restores: 0, recoveries: 0 };
  await fc.assert(
    fc.property(fc.array(event, { minLength: 8, maxLength: 24 }), events => {
      const app = new RestoredApp(2, 'primary');
      app.write();
      const sets = [app.snapshot()];
      // The restored data, and all that was written on top of it.
      let wanted = app.served[0];
      for (const [kind, n] of events) {
        const leftovers = app.view().leftoverClaims;
        const undoable = leftovers.filter(it => /-0-replaced-/.test(it.name));
        if (kind === 'write') {
          app.write();
          wanted = app.served[0];
        }
        if (kind === 'snapshot') sets.push(app.snapshot());
        if (kind === 'scale') app.scale(1 + (n % 4));
        if (kind === 'expand') app.expand();
        if (kind === 'lose' && app.replicas > 1) {
          app.lose(`data-db-${n % app.replicas}`);
          // The replica has copied its data back.
          app.acceptLoss();
        }
        if (kind === 'delete' && leftovers.length > 0)
          app.lose(leftovers[n % leftovers.length].name);
        if (kind === 'restore') {
          const set = sets[n % sets.length];
          wanted = restore(app, set, `data-db-0-${set}`);
          seen.restores++;
        }
        if (kind === 'undo' && undoable.length > 0) {
          const { name, replacedIn } = undoable[n % undoable.length];
          // The undo of a recovery returns to the empty volumes.
          if (app.data.get(name)!.length > 0)
            wanted = restore(app, replacedIn!, name);
        }
        if (kind === 'loseAll') {
          wanted = recover(app, wanted);
          seen.recoveries++;
        }
        for (const request of suggested(app)) app.operate(request);
        expectServed(app, wanted);
      }
    }),
    { numRuns: Number(process.env.PROPERTY_RUNS ?? 150) },
  );
  expect(Math.min(seen.restores, seen.recoveries)).toBeGreaterThan(20);
}, 600_000);
