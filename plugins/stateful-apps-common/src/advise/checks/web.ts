import { evidence } from '../../assess/checks/check';
import { coveringMount } from '../../assess/volumes/dataLocation';
import { assessPages, expectsIndex } from '../../assess/web';
import { shellCommand } from '../../lib/shell';
import { AdviceCase, AdviceCheck } from '../AdviceCheck';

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

/** Only where each has a volume of its own are identities meant to have pages of their own. */
function hasOwnVolumes({ set }: AdviceCase): boolean {
  const { data } = set.app;
  const mount = data && coveringMount(set.templateMounts, data);
  if (!mount) return false;
  return (
    set.claimTemplates.some(({ name }) => name === mount.volume) ||
    set.templateVolumes.some(
      ({ name, source }) => name === mount.volume && source === 'emptyDir',
    )
  );
}

/** Identities that each have a volume, and serve the same page. @internal */
export const samePage: AdviceCheck = {
  reason: 'SamePage',
  check(subject) {
    const { context, kind, set } = subject;
    if (kind !== 'web' || !hasOwnVolumes(subject)) return undefined;
    const pages = assessPages(context);
    const same = context.slots.flatMap(({ ordinal, name }) => {
      const page = pages.get(ordinal);
      return page?.sibling === 'same' ? [{ name, page }] : [];
    });
    if (same.length === 0) return undefined;
    const names = same.map(({ name }) => name).join(', ');
    const { data, endpoint } = set.app;
    return {
      severity: 'low',
      sentence: `${names} serve the same page as another, though each has a volume of its own.`,
      risk: 'If each was to have its own pages, some have got those of another, by a copy or by an init container that does not look at its ordinal.',
      remedy:
        'Compare the files of the identities. If they are meant to be the same, there is nothing to do.',
      evidence: same.map(({ name, page }) =>
        evidence(`Pod/${name}`, 'GET / (sha256)', page.sha256, page.probedAt),
      ),
      ...(data && {
        commands: same.map(
          ({ name }) =>
            shellCommand`kubectl -n ${set.namespace} exec ${name} -c ${endpoint?.container} -- find ${data.path} -type f -exec sha256sum {} +`,
        ),
      }),
    };
  },
};
