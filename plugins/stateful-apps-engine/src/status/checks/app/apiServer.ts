import { AppVerdict, wholeSeconds } from '../../../common';
import { isLive } from '../../contextQueries';
import { evidence } from '../../evidence';
import { operatorStep } from '../../nextStep';
import { AppCase, AppCheck } from '../AppCheck';

/**
 * While the API server is too slow, responses and watches fail at random. One
 * status covers that, instead of one for each symptom. Failures that are
 * already proven come before it, so they still notify.
 */
export const checkApiServer: AppCheck = {
  modes: ['ApiServerSlow'],
  check({ context: { inputs } }) {
    if (inputs.apiServerSpeed !== 'too-slow') return undefined;
    return {
      state: 'unknown',
      reason: 'ApiServerSlow',
      sentence: `Unknown: the API server of cluster ${inputs.ref.cluster} is too slow, or is throttling requests. The app itself may be healthy.`,
      next: operatorStep(
        'Check the load on the control plane. The status returns once the API server responds within 3 s.',
        "kubectl get --raw '/readyz?verbose'",
      ),
      evidence: [evidence('API server', 'response time', 'over 5 s')],
    };
  },
};

/** A slow API server is also why a watch reconnects late. */
export const checkSlowWatch: AppCheck = {
  modes: ['ApiServerSlow'],
  check(item) {
    const { context } = item;
    const isStale = (['statefulsets', 'pods'] as const).some(
      resource =>
        !isLive(context, resource) &&
        context.freshness.get(resource)?.state !== 'forbidden',
    );
    return isStale ? checkApiServer.check(item) : undefined;
  },
};

/** Accounts for an API server that is silent. */
export function withSilentApiServer(
  { context }: AppCase,
  verdict: AppVerdict,
): AppVerdict {
  const { silentSince, ref } = context.inputs;
  // The app may have recovered since, or failed to.
  if (silentSince && verdict.state === 'healing') {
    return {
      state: 'unknown',
      reason: 'ApiServerSlow',
      since: wholeSeconds(silentSince),
      sentence: `Unknown: the API server of cluster ${ref.cluster} does not respond. The app itself may be healthy.`,
      next: operatorStep(
        'Check the control plane, and the route from Backstage to it.',
        "kubectl get --raw '/readyz?verbose'",
      ),
      evidence: [evidence('API server', 'last response', silentSince)],
    };
  }
  return verdict;
}
