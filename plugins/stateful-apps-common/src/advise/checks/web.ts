import { evidence } from '../../assess/checks/check';
import { coveringMount } from '../../assess/volumes/coveringMount';
import { assessPages } from '../../assess/web';
import { shellCommand } from '../../lib/shell';
import { AdviceCase } from '../AdviceCase';
import { AdviceCheck } from '../AdviceCheck';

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
