import { mockApis } from '@backstage/frontend-test-utils';
import { AppStreamMessage } from '@stateful-apps/backstage-plugin-common';
import { appView } from '../__testUtils__/appView';
import { SteppedClock } from '../__testUtils__/SteppedClock';
import { StatefulAppsApi } from '../api';
import { appSource } from '../hooks/useStatefulApp';
import { LiveFollower } from '../live/LiveFollower';
import { liveReducer, LiveState } from '../live/LiveState';
import { asTranslate } from '../translations/Translate';
import { statefulAppsTranslationRef } from '../translations/translationRef';
import { liveText } from './liveText';

const snapshot = mockApis
  .translation()
  .getTranslation(statefulAppsTranslationRef);
if (!snapshot.ready) throw new Error('The English text is there at once');
const t = asTranslate(snapshot.t);

describe('liveText', () => {
  // The browser's clock starts in 1970, to show that clock skew does not
  // matter.
  const browser = new SteppedClock();
  const stop = new AbortController();
  const backendStart = Date.UTC(2026, 10, 22, 10);
  /**
   * When the cluster data was last current, on the browser's clock. `undefined`
   * means now.
   */
  let frozenAt: number | undefined;
  let state: LiveState<unknown> = { status: 'connecting' };

  const instant = (ms: number) => new Date(backendStart + ms).toISOString();
  const told = () => ({
    asOf: instant(frozenAt ?? browser.now()),
    sentAt: instant(browser.now()),
  });
  const text = () => liveText(state, browser.now(), t);

  async function* heartbeats(
    signal: AbortSignal,
  ): AsyncGenerator<AppStreamMessage> {
    while (!signal.aborted) {
      yield { type: 'heartbeat', revision: 1, ...told() };
      await browser.sleep(10_000, signal);
    }
  }

  const api: Partial<StatefulAppsApi> = {
    getApp: async () => ({ ...appView(1), ...told() }),
    streamApp: (_ref, options) => heartbeats(options!.signal!),
  };

  afterAll(() => stop.abort());

  it('marks the data as old if it stops updating while the connection is alive', async () => {
    new LiveFollower({
      source: appSource(api as StatefulAppsApi, appView(1).ref),
      clock: browser,
      visibility: { isHidden: () => false, onChange: () => () => {} },
      random: () => 1,
      dispatch: event => {
        state = liveReducer(state, event);
      },
    }).run(stop.signal);
    await browser.advance(12_000);
    expect(text()).toBe('as of 2 s ago');

    frozenAt = browser.now();
    await browser.advance(15_000);
    expect(text()).toBe('as of 15 s ago');
    await browser.advance(30_000);
    expect(state.status).toBe('live');
    expect(text()).toBe('data from 45 s ago, no newer data from the cluster');

    frozenAt = undefined;
    await browser.advance(10_000);
    expect(text()).toMatch(/^as of \d s ago$/);
  });
});
