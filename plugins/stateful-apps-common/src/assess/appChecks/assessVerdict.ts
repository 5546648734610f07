import { AppVerdict } from '../../model';
import { seenSince } from '../contextQueries';
import { APP_CHECKS } from '../checks/app/assessVerdict';
import { AppCase } from '../checks/app/AppCheck';
import { checkHealthy } from './checkHealthy';
import { withCause } from './withCause';

function findVerdict(item: AppCase): AppVerdict {
  for (const { check } of APP_CHECKS) {
    const verdict = check(item);
    if (!verdict) continue;
    if (verdict.state === 'healthy') return verdict;
    return { since: seenSince(item.context, [verdict.reason]), ...verdict };
  }
  return checkHealthy(item);
}

/** The one verdict on an app. It names invalid annotations, because it may rest on a wrong guess then. @internal */
export function assessVerdict(item: AppCase): AppVerdict {
  const verdict = withCause(item, findVerdict(item));
  const errors = item.context.set.app.annotationErrors;
  if (!errors) return verdict;
  return { ...verdict, sentence: [verdict.sentence, ...errors].join(' ') };
}
