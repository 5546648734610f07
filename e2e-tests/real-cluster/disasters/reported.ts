import { AppView } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { eventually } from '../settle';
import { OwnedApp } from './OwnedApp';

function viewOnce(
  app: OwnedApp,
  isExpected: (view: AppView) => boolean,
): Promise<AppView> {
  return eventually(90_000, async () => {
    const view = await app.view();
    const { reason, sentence } = view.verdict;
    assert(
      view.set.readyReplicas === 1 && isExpected(view),
      `${reason}: ${sentence}`,
    );
    return view;
  });
}

/** Waits until the only replica is ready, and the status has this reason. */
export function reported(
  app: OwnedApp,
  reason: 'VolumeLost' | 'VolumeUnconfirmed',
): Promise<AppView> {
  return viewOnce(app, it => it.verdict.reason === reason);
}

/** Waits until the app is healthy, without a loss or a question. */
export async function unreported(app: OwnedApp): Promise<void> {
  await viewOnce(app, it => it.verdict.state === 'healthy' && !it.loss);
}
