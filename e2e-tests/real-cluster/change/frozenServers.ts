import assert from 'node:assert/strict';
import { eventually } from '../settle';
import { ChangedApp } from './ChangedApp';

/** Two of three Consul servers hang. They may continue at any time, but writes fail meanwhile. */
export async function serversFrozen(app: ChangedApp): Promise<void> {
  const signal = async (which: 'STOP' | 'CONT') => {
    for (const ordinal of [1, 2])
      await app.sh(ordinal, `kill -${which} $(pidof consul)`);
  };
  const reaches = (state: string, withinMs: number) =>
    eventually(
      withinMs,
      async () => {
        const { verdict } = await app.run.api.app(app.ref);
        assert.equal(verdict.state, state, verdict.sentence);
        return verdict;
      },
      2_000,
    );
  await app.step('action is required after three minutes', async () => {
    await app.create(app.consul());
    await app.sh(0, 'consul kv put before kept');
    const start = Date.now();
    await signal('STOP');
    const { reason, sentence, next } = await reaches('needs-person', 260_000);
    const seconds = Math.round((Date.now() - start) / 1_000);
    assert(seconds >= 180, `After ${seconds} s: ${sentence}`);
    assert.equal(reason, 'QuorumAway');
    assert.match(sentence, /Waiting may still help/);
    assert.equal(next?.requests, undefined);
    await assert.rejects(app.sh(0, 'consul kv put during lost'));
    await app.run.kubectl.script(next!.command!, 60_000);
    return `After ${seconds} s: ${sentence}`;
  });
  await app.step('the app is healthy once they continue', async () => {
    await signal('CONT');
    await reaches('healthy', 120_000);
    assert.equal(await app.sh(2, 'consul kv get before'), 'kept');
  });
}
