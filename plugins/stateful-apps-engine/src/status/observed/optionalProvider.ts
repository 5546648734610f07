import { AppInputs, MemberProblem, ProviderProbe } from '../../common';
import { IdentitySlot } from '../context';

/** A member's answer that the provider does not apply to it. */
function objectionIn(probe?: ProviderProbe): MemberProblem | undefined {
  const { role, problems } = probe?.report ?? {};
  return role === 'unknown'
    ? problems?.find(it => it.effect === 'unchecked')
    : undefined;
}

/** `true` after a role, `false` if the provider does not apply, and `undefined` after anything else. */
export function showsMember(probe?: ProviderProbe): boolean | undefined {
  if (objectionIn(probe)) return false;
  return (probe?.report && probe.report.role !== 'unknown') || undefined;
}

/** Whether the app has an optional provider to which no member has reported, and so counts as not queried. */
export function isProviderUnused(
  { statefulSet, reports, incarnations = {} }: AppInputs,
  slots: readonly IdentitySlot[],
): boolean {
  if (!statefulSet.app.provider?.isOptional) return false;
  return slots.length === 0
    ? !Object.values(incarnations).some(it => it.hasReported)
    : !slots.some(
        ({ ordinal, pod }) =>
          showsMember(pod && reports?.get(pod.uid)) ??
          incarnations[ordinal]?.hasReported,
      );
}

/** Why an optional provider is not in use. Empty if the app has none. */
export function whyProviderUnused({
  statefulSet,
  reports,
}: AppInputs): string[] {
  const { provider, endpoint } = statefulSet.app;
  if (!provider) return [];
  const probes = [...(reports?.values() ?? [])];
  const objection = probes.map(objectionIn).find(Boolean);
  if (objection) return [objection.message];
  const denied = probes
    .flatMap(it => it.errors)
    .find(({ kind }) => kind === 'forbidden' || kind === 'unauthorized');
  if (denied) return [denied.message];
  return [
    provider.accessProblem ??
      `No ${provider.id} member has reported on port ${endpoint?.port}.`,
    provider.accessHint ?? [],
  ].flat();
}
