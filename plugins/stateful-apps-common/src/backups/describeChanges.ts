import { RecordChanges, RestoreChanges } from '../model';

/** A line in a log or a report stays readable with this many names. */
const MAX_NAMES = 20;

/** Names as a list that ends with the number of those left out. @internal */
export function listSome(names: string[], count = names.length): string {
  const shown = names.slice(0, MAX_NAMES);
  const more = count - shown.length;
  return shown.join(', ') + (more > 0 ? ` and ${more} more` : '');
}

/** What a restore changes, as one line per warning and per record type. @internal */
export function describeChanges({
  warnings,
  keys,
  records,
  areNamesHidden,
}: RestoreChanges): { warnings: string[]; records: string[] } {
  return {
    warnings: warnings.map(
      ({ message, count, names = [] }) =>
        `${message} Affected: ${counted(count, names)}.`,
    ),
    records: [
      ...[{ title: 'Keys', totals: keys }, ...records].flatMap(describeType),
      ...(areNamesHidden && warnings.length + records.length > 0
        ? ['Names require the permission to restore or to download backups.']
        : []),
    ],
  };
}

function describeType({
  title,
  totals,
  items = [],
}: Omit<RecordChanges, 'type'>): string[] {
  return (['added', 'changed', 'removed'] as const)
    .filter(kind => totals[kind] > 0)
    .map(kind => {
      const names = items.filter(it => it.change === kind).map(it => it.name);
      return `${title} ${kind}: ${counted(totals[kind], names)}.`;
    });
}

/** A count, with the names that the caller may see. */
export function counted(count: number, names: string[]): string {
  return names.length > 0 ? `${count} (${listSome(names, count)})` : `${count}`;
}

/** Components log in once, and do not notice that their token is gone. */
export const AUTH_METHOD_ADVICE =
  'After the restore, restart everything that logged in through an auth method since the backup, such as client agents, catalog sync, the connect injector, gateways and pods with sidecars. The restored auth methods trust the installation that the backup is from.';

/** A server keeps its former trust domain for up to ten minutes. */
export const CA_ADVICE =
  'The backup has another service mesh CA. Servers and auto-encrypt clients may need a restart after the restore. Restart them one at a time if they report "different trust domain" or a rejected certificate.';
