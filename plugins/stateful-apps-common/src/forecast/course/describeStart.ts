import { pluralizeVerb } from '../agree';
import { joinNames } from '../wording';
import { hasQuorum } from '../raft/hasQuorum';
import { Simulation } from '../simulation/Simulation';

/** Claims that are there before the pod is, from a time when there were more. */
function leftClaims({ set, subject }: Simulation, names: readonly string[]) {
  return names.flatMap(name =>
    set.claimTemplates
      .map(template => `${template.name}-${name}`)
      .filter(claim => subject.context.claims.has(claim)),
  );
}

function describeNew(course: Simulation, names: readonly string[]): string {
  const { raft } = course;
  const joins =
    raft && hasQuorum(raft)
      ? ` and ${pluralizeVerb(names, 'joins', 'join')}`
      : '';
  const made = `${joinNames(names)} ${pluralizeVerb(
    names,
    'is',
    'are',
  )} made${joins}.`;
  const claims = leftClaims(course, names);
  return claims.length > 0
    ? `${made} What is still on ${joinNames(claims)} is used again.`
    : made;
}

/** How pods come, and with what. @internal */
export function describeStart(
  course: Simulation,
  ordinals: readonly number[],
  keep: boolean,
): string {
  const { isConsul, raft } = course;
  const names = ordinals.map(ordinal => course.nameOf(ordinal));
  if (ordinals.every(ordinal => !course.identity(ordinal))) {
    return describeNew(course, names);
  }
  const come = `${joinNames(names)} ${pluralizeVerb(
    names,
    'comes',
    'come',
  )} back`;
  const their = pluralizeVerb(names, 'its', 'their');
  if (keep) return `${come} with ${their} data.`;
  if (!isConsul) return `${come} without ${their} data.`;
  if (!raft) return `${come} empty.`;
  return hasQuorum(raft)
    ? `${come} empty, and ${pluralizeVerb(
        names,
        'copies',
        'copy',
      )} the data from the others.`
    : `${come} empty. Without a leader nobody takes ${pluralizeVerb(
        names,
        'it',
        'them',
      )} in.`;
}
