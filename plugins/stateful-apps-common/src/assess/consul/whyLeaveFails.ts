import { StatefulSetFacts } from '../../model';
import { missingAccess } from './missingAccess';

const WHY = {
  token: 'access control is on and the hook has no token',
  httpsAddress: 'Consul listens for https only and the hook is not told so',
};

/**
 * Why `consul leave` in the preStop hook is refused, or asks where nobody
 * listens; empty where nothing is known against it.
 *
 * @internal
 */
export function leaveFailureReason(set: StatefulSetFacts): string[] {
  const { preStop } = set.app.consul ?? {};
  return missingAccess(set, preStop).map(what => WHY[what]);
}
