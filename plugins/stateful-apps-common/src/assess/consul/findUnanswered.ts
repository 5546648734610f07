import { ProbeError } from '../../model';
import { isAccessError } from '../probeAccess';
import { ServerView } from './ServerView.part';

/** What a server was asked and has not answered. @internal */
export interface UnansweredRequests extends ServerView {
  error: ProbeError;
}

/**
 * What is missing to count the quorum by, once for each server: of those that
 * answer the raft configuration, of the others what they were asked first. What
 * somebody keeps from us goes before what did not come: it does not pass.
 *
 * @param silent - servers that were asked and answered nothing.
 * @internal
 */
export function findUnanswered(
  views: readonly ServerView[],
  silent: readonly ServerView[],
): UnansweredRequests[] {
  const asked = [
    ...views.map(view => ({
      ...view,
      error: view.probe.errors.find(({ endpoint }) =>
        endpoint.includes('/raft/configuration'),
      ),
    })),
    ...silent.map(view => ({
      ...view,
      error: view.probe.errors.find(isAccessError) ?? view.probe.errors[0],
    })),
  ];
  return asked
    .flatMap(({ error, ...view }) => (error ? [{ ...view, error }] : []))
    .sort(
      (a, b) => Number(isAccessError(b.error)) - Number(isAccessError(a.error)),
    );
}
