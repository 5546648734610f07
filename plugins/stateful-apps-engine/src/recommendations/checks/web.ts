import { ANNOTATION_SAME_PAGE, shellCommand } from '../../common';
import { evidence } from '../../status/evidence';
import { coveringMount } from '../../status/volumes/dataLocation';
import { assessPages, expectsIndex } from '../../status/web';
import { AdviceCase, AdviceCheck } from '../AdviceCheck';

/**
 * What nginx returns for a directory without an index, and for a missing page.
 */
const NO_PAGE = new Set([403, 404]);

/** A web replica has no page at `/`. */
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
        .map(({ name, page }) => `${name} returns ${page.status} for /`)
        .join(', ')}: there is no readable index page.`,
      risk: 'Requests to that replica get an error. A new PVC starts empty.',
      remedy: `Check that ${directory} has an index.html that the server can read, and add one if it is missing.`,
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

/**
 * Replicas are expected to serve different pages only if each has its own
 * volume.
 */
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

/** Replicas with separate volumes serve the same page. */
export const samePage: AdviceCheck = {
  reason: 'SamePage',
  check(subject) {
    const { context, kind, set } = subject;
    if (kind !== 'web' || !hasOwnVolumes(subject)) return undefined;
    const annotation = set.annotations[ANNOTATION_SAME_PAGE];
    if (annotation?.trim().toLowerCase() === 'intended') return undefined;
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
      sentence: `${names} serve the same page as another replica, although each has its own volume.`,
      risk: 'If each replica should have its own pages, some have the wrong files, from a copy or from an init container that ignores the ordinal.',
      remedy:
        'Compare the replicas’ files. If they are meant to be identical, no action is needed.',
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
