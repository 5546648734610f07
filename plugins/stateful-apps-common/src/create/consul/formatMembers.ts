import { AppView, MemberView } from '../../model';

const HEADINGS = ['Node', 'Address', 'Status', 'Type', 'Build', 'Voter'];

function voterOf({ role, voter }: MemberView): string {
  if (role !== 'server' || voter === undefined) return '-';
  return String(voter);
}

function rowOf(member: MemberView): string[] {
  const { name, address, gossip, role, build } = member;
  return [name, address ?? '-', gossip, role, build ?? '-', voterOf(member)];
}

/**
 * Formats the members of a Consul cluster like `consul members`, for callers
 * that cannot run that command. Unknown values are `-` or `unknown`.
 *
 * @returns the table; only the headings if no member is known.
 */
export function formatMembers(view: AppView): string {
  const members = [
    ...view.identities.flatMap(({ member, pod }) =>
      member ? { address: pod?.ip, ...member } : [],
    ),
    ...view.otherMembers,
  ];
  const rows = [HEADINGS, ...members.map(rowOf)];
  const widths = HEADINGS.map((_, column) =>
    Math.max(...rows.map(row => row[column].length)),
  );
  return rows
    .map(row =>
      row
        .map((cell, column) => cell.padEnd(widths[column]))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}
