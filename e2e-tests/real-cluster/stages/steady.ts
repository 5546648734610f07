import { AppUnderTest } from '../AppUnderTest';
import { agree } from '../settle';
import { Run } from '../Run';
import { compareObjects, comparePages, memberComparison } from './compareApp';
import { compareNames } from './compareNames';
import { CONSUL_EVERY_MS } from './consulWhole';

/**
 * In a steady state, everything that the API reports must match the cluster's
 * own tools.
 */
export async function steady(
  run: Run,
  app: AppUnderTest,
  situation: string,
  withinMs = 20_000,
): Promise<void> {
  await run.report.check(`${situation}: set, pods and volumes`, () =>
    agree(withinMs, () => compareObjects(run, app)),
  );
  await run.report.check(`${situation}: DNS names`, () =>
    agree(withinMs, () => compareNames(run, app)),
  );
  if (app.kind === 'consul') {
    // A member that has left is polled about every ten seconds while the app
    // has a viewer. With concurrent stages, agreement took up to 87 s.
    await run.report.check(`${situation}: members and quorum`, () =>
      agree(withinMs + 120_000, memberComparison(run, app), CONSUL_EVERY_MS),
    );
  } else {
    await run.report.check(`${situation}: pages`, () =>
      agree(withinMs, () => comparePages(run, app)),
    );
  }
}
