import { listFirst } from '../../lib/format';
import { PreflightFinding } from '../../model';
import { isOurs } from './isOurs';
import { PreflightFacts } from './PreflightFacts';
import { statefulSetExists } from './standsAlready';
import { isNotTerminating } from './stays';

const check = 'names';

/** Pods that have ended take no requests, and no server looks for them. */
const ENDED: readonly string[] = ['Succeeded', 'Failed'];

/**
 * Services, and servers of Consul that look for each other, know the pods of a
 * new app by its label alone: those of somebody else that carry it as well
 * would be taken for its own.
 *
 * @internal
 */
export function foreignObjectFindings(
  facts: PreflightFacts,
): PreflightFinding[] {
  const { request, pods } = facts;
  if (!pods || statefulSetExists(facts)) return [];
  const { name: app } = request.ref;
  if (!pods.known) {
    return [
      {
        check,
        level: 'unknown',
        sentence: `Whether pods of somebody else carry the label app=${app} is not known: ${pods.message}`,
        next: 'The app would take those that do for its own.',
      },
    ];
  }
  const strangers = pods.items
    .filter(isNotTerminating)
    .filter(
      ({ labels, phase }) =>
        labels.app === app &&
        !ENDED.includes(phase) &&
        !isOurs({ metadata: { labels } }, app),
    );
  if (strangers.length === 0) return [];
  const names = listFirst(strangers.map(({ name }) => name).sort());
  const taken =
    request.options.kind === 'consul'
      ? 'join them and send them requests'
      : 'send them requests';
  return [
    {
      check,
      level: 'refusal',
      sentence: `Pods of somebody else carry the label app=${app}, by which the app finds its own, and it would ${taken}: ${names}.`,
      next: 'Choose another name for the app.',
    },
  ];
}
