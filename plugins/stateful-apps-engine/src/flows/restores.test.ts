import {
  annotated,
  chartApp,
  PEERS,
  refusalOf,
} from '../__testUtils__/chartApp';
import { patroniApp } from '../__testUtils__/patroniApp';
import { offerVolumeOperations } from '../common';
import { RestoredApp } from '../operations/__testUtils__/RestoredApp';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { planRepair } from '../operations/plan/planRepair';

const restore = snapshot => ({ repair: 'restore-volumes', snapshot }) as const;
const codes = plan => plan.risks?.map(it => it.code) ?? [];
const undo = app => restore(app.view().leftoverClaims[0].replacedIn);

/** An app with a set of good data, and a bad write since. */
function migrated(replicas: number, replication?: string) {
  const app = new RestoredApp(replicas, replication);
  app.write();
  const [good] = app.served;
  const set = app.snapshot();
  app.write();
  return { app, set, good, bad: app.served[0] };
}

/** Removes the snapshots of all replicas from this ordinal on. */
function savedUpTo(count: number, inputs) {
  const app = withSnapshots(inputs);
  app.snapshots!.items.length = count;
  return app;
}

describe('after a scale-down', () => {
  it.each(['primary', undefined])(
    'sets the leftover PVC aside, and names it (replication: %s)',
    replication => {
      const { app, set, bad } = migrated(3, replication);
      app.scale(2);
      expect(app.plan(restore(set)).notes!.join(' ')).toContain(
        'PVC data-db-2 is from before this restore',
      );
      app.operate(restore(set));
      app.scale(3);
      expect(app.served).not.toContainEqual(bad);
      expect(app.view().loss).toBeUndefined();
    },
  );

  it('gives the leftover PVC back in the undo, if it may have its own data', () => {
    const { app, set, bad } = migrated(3);
    app.scale(2);
    app.operate(restore(set));
    app.operate(undo(app));
    app.scale(3);
    expect(app.served).toEqual([bad, bad, bad]);
  });

  it('leaves the PVC of an independent replica alone', () => {
    const { app, set, good, bad } = migrated(3, 'independent');
    app.scale(2);
    app.operate(restore(set));
    app.scale(3);
    expect(app.served).toEqual([good, good, bad]);
  });

  it('reports a later loss of the replica that started empty', () => {
    const { app, set } = migrated(3, 'primary');
    app.scale(2);
    app.operate(restore(set));
    app.scale(3);
    app.lose('data-db-2');
    expect(app.view().loss?.warning).toContain('data-db-2');
  });
});

describe('after a scale-up', () => {
  it('starts the extra replicas last, and undoes that too', () => {
    const { app, set, good, bad } = migrated(1, 'primary');
    app.scale(3);
    expect(offerVolumeOperations(app.view())).toContainEqual(restore(set));
    app.operate(restore(set));
    expect(app.served).toEqual([good, good, good]);
    expect(app.view().loss).toBeUndefined();
    app.operate(undo(app));
    expect(app.served).toEqual([bad, bad, bad]);
  });

  it('waits for a primary of Patroni before it scales back', () => {
    const plan = planRepair(savedUpTo(2, patroniApp()), restore('first'))!;
    expect(refusalOf(plan)).toBe('');
    expect(plan.steps.slice(2).map(it => it.action)).toMatchObject([
      { type: 'swap-volumes', scaleTo: 2 },
      { type: 'settle-volumes' },
      { type: 'await', needsPrimary: true },
      { type: 'change-set', change: { replicas: 3 } },
      { type: 'grow-claims' },
      { type: 'await', needsPrimary: true },
    ]);
  });

  it('leaves an independent replica alone', () => {
    const { app, set, good } = migrated(1, 'independent');
    app.scale(2);
    app.write();
    const [, own] = app.served;
    app.operate(restore(set));
    expect(app.served).toEqual([good, own]);
  });

  it.each([undefined, 'shards'])(
    'is refused with steps that work (replication: %s)',
    replication => {
      const { app, set, good } = migrated(2, replication);
      app.scale(3);
      const [{ outcome, next }] = app.plan(restore(set)).guards;
      expect([outcome, next]).toEqual([
        'fail',
        [{ repair: 'scale', replicas: 2 }],
      ]);
      expect(app.operate(next![0]) && app.operate(restore(set))).toBe(true);
      expect(app.served).toEqual([good, good]);
    },
  );

  it('is refused if the restored members are no majority of their peers', () => {
    const metadata = annotated('replication', 'quorum');
    const app = savedUpTo(1, chartApp({ replicas: 3, env: PEERS, metadata }));
    expect(refusalOf(planRepair(app, restore('first')))).toContain(
      'no majority of the 3 peers',
    );
  });

  it('requires a paused sync, which would scale up too early', () => {
    const annotations = {
      'argocd.argoproj.io/tracking-id': 'shop:apps/StatefulSet:course/db',
    };
    const planOf = count =>
      planRepair(
        savedUpTo(count, patroniApp({ metadata: { annotations } } as any)),
        restore('first'),
      )!;
    expect(planOf(3).refusedBy).toBeUndefined();
    expect(planOf(2).refusedBy).toBe('NobodyElseActs');
  });

  it('names an autoscaler, which would too', () => {
    const app = savedUpTo(2, patroniApp());
    app.autoscalers = [{ name: 'db', minReplicas: 3, maxReplicas: 5 } as any];
    expect(codes(planRepair(app, restore('first')))).toContain('Autoscaled');
  });
});

describe('a snapshot of the replaced data', () => {
  it('is marked and not suggested, until the restore is undone', () => {
    const { app, set } = migrated(1);
    const later = app.snapshot();
    const marked = () =>
      app
        .view()
        .snapshots!.items.flatMap(it => (it.isSuperseded ? it.set : []));
    app.operate(restore(set));
    expect(marked()).toEqual([later]);
    const between = app.snapshot();
    app.operate(undo(app));
    expect(marked()).toEqual([between]);
  });

  it('is not suggested after every marked PVC is lost', () => {
    const { app, set } = migrated(1);
    app.snapshot();
    app.operate(restore(set));
    app.lose('data-db-0', app.view().leftoverClaims[0].name);
    expect(app.view().verdict.next!.requests).toEqual([restore(set)]);
  });
});

describe('an undo', () => {
  it('says what it does, and leaves a volume that says what it holds', () => {
    const { app, set } = migrated(1);
    app.operate(restore(set));
    const steps = [1, 2].map(() => {
      const { why } = app.plan(undo(app));
      app.operate(undo(app));
      return [why, app.view().leftoverClaims[0].replacedBy];
    });
    expect(steps).toEqual([
      [expect.stringContaining('undoes the restore'), 'undo'],
      [expect.stringContaining('redoes the restore'), undefined],
    ]);
  });

  it('says that the volume shrinks', () => {
    const { app, set } = migrated(1);
    app.operate(restore(set));
    app.expand();
    expect(app.plan(undo(app)).notes).toContain(
      'PVC data-db-0 goes back from 2Gi to 1Gi. Expand it again afterwards.',
    );
  });
});

describe('at zero replicas', () => {
  const scale = replicas => ({ repair: 'scale', replicas }) as const;

  it('offers the restore, and warns of an empty start until then', () => {
    const { app, set } = migrated(1);
    app.scale(0);
    app.lose('data-db-0');
    expect(app.view().verdict.next!.requests).toEqual([restore(set)]);
    expect(app.plan(scale(1)).risks).toMatchObject([
      { code: 'EmptyStart', sentence: expect.stringContaining(set) },
    ]);
    app.operate(restore(set));
    expect(codes(app.plan(scale(1)))).toEqual([]);
  });

  it('warns of empty replicas that would start beside the restored one', () => {
    const { app, set } = migrated(1, 'primary');
    app.scale(3);
    app.scale(0);
    app.operate(restore(set));
    expect(app.view().loss).toBeUndefined();
    expect(app.plan(scale(3)).risks).toMatchObject([
      { code: 'EmptyStart', sentence: expect.stringContaining('Scale to 1') },
    ]);
  });
});
