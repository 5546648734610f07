import { LABEL_HELD } from '@stateful-apps/backstage-plugin-common';
import { Lifetime } from '../../__testUtils__/lifetime/Lifetime';
import { onPracticeCluster } from '../../__testUtils__/lifetime/onPracticeCluster';

jest.setTimeout(300_000);

const story = (shape, input, test) =>
  onPracticeCluster(async (stage, driver) => {
    const app = await new Lifetime({ ...stage, input }, shape).start();
    await test({
      app,
      stage,
      driver,
      store: driver.world.store,
      ended: () => app.owner.runs.map(it => `${it.request.repair} ${it.state}`),
    });
  });

const isBlocked = store =>
  LABEL_HELD in store.get('services', 'course', 'app-client').spec.selector;

it('rebuilds a scaled Consul, also after a cancelled attempt', () =>
  story('course', {}, async ({ app, stage, ended }) => {
    await app.play({ repair: 'scale', replicas: 4 });
    await app.play({
      act: 'kill',
      pods: [1, 2, 3],
      during: { act: 'cancel', at: 'set-strategy' },
    });
    expect(ended().at(-1)).toBe('quorum done');
    expect(JSON.stringify(await stage.list('pods'))).not.toContain('expect=3');
  }));

it('forms a cluster after a scale-down, without the outdated PVCs', () =>
  story('recommended', { servers: 5 }, async ({ app, stage, ended }) => {
    await app.play({ repair: 'scale', replicas: 3 });
    await app.play({ act: 'lose', pods: [0, 1, 2] });
    expect(ended()).toEqual([
      'scale done',
      'form-cluster done',
      'restore done',
    ]);
    expect(await stage.list('pods')).toHaveLength(3);
  }));

it('gives every PVC that an operation causes the expanded size', () =>
  story('recommended', {}, async ({ app, stage, ended }) => {
    await app.play({ repair: 'expand-volumes', size: '256Mi' });
    await app.play({ act: 'lose', pods: [1, 2] });
    const { quorum } = await stage.api('');
    await app.play({
      repair: 'refresh-volume',
      ordinal: quorum.leader === 'app-1' ? 2 : 1,
    });
    await app.play({ repair: 'scale', replicas: 4 });
    expect(ended()).toEqual(
      expect.arrayContaining([
        'quorum done',
        'refresh-volume done',
        'scale done',
      ]),
    );
    expect(
      (await stage.list('persistentvolumeclaims')).map(
        it => it.status.capacity.storage,
      ),
    ).toEqual(Array(4).fill('256Mi'));
  }));

it('blocks the clients again, and finishes a rebuild that stopped empty', () =>
  story('course', {}, async ({ app, driver, store, ended }) => {
    const { runtime, clock } = driver.world;
    const exec = runtime.exec.bind(runtime);
    const { uid } = store.get('pods', 'course', 'app-0').metadata;
    const isRebuilt = () =>
      store.get('pods', 'course', 'app-0')?.metadata.uid !== uid;
    runtime.exec = async (namespace, pod, options) => {
      // The sync below lets clients in. If one happened to write then, the
      // restore would discard that key, and report it.
      const isClient = options.command.join().includes('ledger/');
      const isBroken = isClient || isBlocked(store);
      if (!isRebuilt() || ended().length > 0 || !isBroken)
        return exec(namespace, pod, options);
      return {
        exitCode: 1,
        stdout: Buffer.from(''),
        stderr: Buffer.from('broken'),
      };
    };
    const sync = () =>
      isRebuilt()
        ? store.update('services', 'course', 'app-client', it => {
            delete it.spec.selector[LABEL_HELD];
          })
        : clock.after(500, sync);
    sync();
    await app.play({ act: 'kill', pods: [1, 2] });
    expect(ended()).toEqual(['quorum needs-person', 'finish done']);
    expect(JSON.stringify(app.owner.runs[0].steps)).toContain(
      'clients were let in',
    );
  }));

it('restores the reclaim policy that a cancelled rescue left', () =>
  story('nginx', {}, async ({ app, ended }) => {
    await app.play({
      act: 'delete-pvc',
      pods: [0],
      during: { act: 'cancel', at: 'reserve-volume' },
    });
    expect(ended().at(-1)).toBe('finish done');
  }));

it('lists and deletes the PVCs of a predecessor with another template', () =>
  story('nginx', {}, async ({ stage }) => {
    const app = new Lifetime(
      { ...stage, input: { volume: { type: 'emptyDir' } } },
      'nginx',
    );
    await app.play({ act: 'recreate' });
    await app.play({ repair: 'delete-claim', claim: 'html-app-0' });
    expect((await stage.api('')).leftoverClaims).toMatchObject([
      { name: 'html-app-1' },
    ]);
  }));

it('checks the admission of a rerun after a scale', () =>
  story('nginx', {}, async ({ app, stage }) => {
    await app.play({ repair: 'scale', replicas: 1 });
    const { findings } = await stage.api('/../../../../create/preflight', {
      ...app.owner.request,
      given: ['replicas'],
    });
    expect(JSON.stringify(findings)).toContain('replicas from 1 to');
    expect(JSON.stringify(findings)).not.toMatch(/conflict/i);
  }));
