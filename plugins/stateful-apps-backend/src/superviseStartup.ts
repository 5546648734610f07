import { Startup } from './context/createContext';
import { Dependencies } from './context/dependencies';
import { faultGauge, observeGauge } from './metrics/gauges';
import { createDisabledRouter } from './setup/routes';

/**
 * Waits for the plugin to start, to fail, or to be overdue because of its
 * database. An overdue start continues in the background. Until the plugin has
 * started, its routes answer 503.
 */
export async function superviseStartup(
  deps: Dependencies,
  started: Promise<void>,
  parts: Startup,
): Promise<void> {
  const { boundary, teardown, retry } = parts;
  const stop = () => {
    retry.stop();
    return teardown.run();
  };
  deps.lifecycle.addShutdownHook(stop);

  /** Throws if a failure must abort Backstage. Returns a function that lifts the fault. */
  function disable(error: unknown, isRetrying: boolean): () => void {
    boundary.report('plugin', error);
    const { faults } = boundary;
    const fault = faults.at(-1)!;
    const router = createDisabledRouter(deps, faults, isRetrying);
    deps.httpRouter.use((request, response, next) =>
      faults.includes(fault) ? router(request, response, next) : next(),
    );
    const unobserve = observeGauge(
      deps.metrics,
      faultGauge(() => faults),
    );
    teardown.add(unobserve);
    return () => {
      faults.splice(faults.indexOf(fault), 1);
      unobserve();
    };
  }

  let lift: () => void;
  try {
    const cause = await Promise.race([started, retry.overdue]);
    if (!cause) return;
    lift = disable(cause, true);
  } catch (error) {
    await stop();
    disable(error, false);
    return;
  }
  started.then(
    async () => {
      // A step can succeed during the shutdown, and start further parts.
      if (retry.isStopped) return teardown.run();
      deps.logger.info('The database is ready, and the plugin has started.');
      return lift();
    },
    async error => {
      const isShutdown = retry.isStopped;
      await stop();
      if (isShutdown) return;
      lift();
      disable(error, false);
    },
  );
}
