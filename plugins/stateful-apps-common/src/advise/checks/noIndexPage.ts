import { evidence } from '../../assess/checks/check';
import { assessPages, expectsIndex } from '../../assess/web';
import { shellCommand } from '../../lib/shell';
import { AdviceCheck } from '../AdviceCheck';

/** What nginx answers for a directory without an index, and for a page that is not there. */
const NO_PAGE = new Set([403, 404]);

/** A web identity that has nothing to serve at `/`. @internal */
export const noIndexPage: AdviceCheck = {
  reason: 'NoIndexPage',
  check({ context, kind, set }) {
    if (kind !== 'web' || !expectsIndex(set.app)) return undefined;
    const pages = assessPages(context);
    const without = context.slots.flatMap(({ ordinal, name }) => {
      const page = pages.get(ordinal);
      return page?.status !== undefined && NO_PAGE.has(page.status)
        ? [{ name, page }]
        : [];
    });
    if (without.length === 0) return undefined;
    const { data, endpoint } = set.app;
    const directory = data?.path ?? 'its document root';
    const container = endpoint?.container ?? '';
    return {
      severity: 'high',
      sentence: `${without
        .map(({ name, page }) => `${name} answers / with ${page.status}`)
        .join(', ')}: the server finds no page there.`,
      risk: 'Whoever is sent to that identity gets an error. A claim that is new is empty.',
      remedy: `Look whether ${directory} has an index.html that the server may read, and put one there.`,
      evidence: without.map(({ name, page }) =>
        evidence(`Pod/${name}`, 'GET /', page.status, page.probedAt),
      ),
      ...(data && {
        commands: without.map(
          ({ name }) =>
            shellCommand`kubectl -n ${set.namespace} exec ${name} -c ${container} -- ls -l ${directory}`,
        ),
      }),
    };
  },
};
