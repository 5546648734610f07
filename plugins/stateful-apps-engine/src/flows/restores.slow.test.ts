import * as fc from 'fast-check';
import { Data, RestoredApp } from '../operations/__testUtils__/RestoredApp';

const KINDS = ['write', 'snapshot', 'scale', 'restore', 'undo'];
const event = fc.tuple(
  fc.constantFrom(...KINDS, ...KINDS, 'expand', 'lose', 'loseAll', 'delete'),
  fc.nat(11),
);

const isStartOf = (part: Data, all: Data) =>
  part.every((it, index) => it === all[index]);

/** Every request that the statuses offer. */
function suggested(app: RestoredApp) {
  const { verdict, identities } = app.view();
  return [verdict, ...identities].flatMap(it => it.next?.requests ?? []);
}

it('keeps the data of the chosen set after a restore, whatever follows it', async () => {
  let restores = 0;
  let followed = 0;
  await fc.assert(
    fc.property(fc.array(event, { minLength: 8, maxLength: 24 }), events => {
      const app = new RestoredApp(2, 'primary');
      app.write();
      const sets = [app.snapshot()];
      // The restored data, and all that was written on top of it.
      let wanted = app.served[0];
      const restore = (snapshot: string, first: string) => {
        const data = app.data.get(first)!;
        const hadLoss = app.view().loss;
        expect(app.operate({ repair: 'restore-volumes', snapshot })).toBe(true);
        expect(app.served).toEqual(app.served.map(() => data));
        if (!hadLoss && !snapshot.startsWith('replaced-'))
          expect(app.view().loss).toBeUndefined();
        wanted = data;
        restores++;
      };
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
          restore(set, `data-db-0-${set}`);
        }
        if (kind === 'undo' && undoable.length > 0) {
          const { name, replacedIn } = undoable[n % undoable.length];
          // The undo of a recovery returns to the empty volumes.
          if (app.data.get(name)!.length > 0) restore(replacedIn!, name);
        }
        if (kind === 'loseAll') {
          app.lose(...app.served.map((_, it) => `data-db-${it}`));
          const [request] = suggested(app);
          expect(request).toMatchObject({ repair: 'restore-volumes' });
          expect(app.operate(request)).toBe(true);
          expect(isStartOf(app.served[0], wanted)).toBe(true);
          expect(app.served[0]).not.toEqual([]);
          wanted = app.served[0];
          followed++;
        }
        for (const request of suggested(app)) app.operate(request);
        expect(app.served).toEqual(app.served.map(() => wanted));
      }
    }),
    { numRuns: Number(process.env.PROPERTY_RUNS ?? 150) },
  );
  expect(Math.min(restores, followed)).toBeGreaterThan(20);
}, 600_000);
