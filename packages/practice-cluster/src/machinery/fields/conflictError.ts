import { ApiError } from '../../types';
import { Conflict } from './applyConfiguration';
import { Manager } from './Manager';
import { pathText } from './pathText';

/**
 * 409 for an apply that would change fields of others, with the real API's
 * message.
 */
export function conflictError(conflicts: readonly Conflict[]): ApiError {
  const causes = conflicts.map(({ manager, path }) => ({
    reason: 'FieldManagerConflict',
    message: `conflict with ${describe(manager)}`,
    field: pathText(path),
  }));
  const count = `${causes.length} conflict${causes.length === 1 ? '' : 's'}`;
  return new ApiError(
    409,
    'Conflict',
    `Apply failed with ${count}: ${
      causes.length === 1
        ? `${causes[0].message}: ${causes[0].field}`
        : byManager(conflicts)
    }`,
    { causes },
  );
}

function byManager(conflicts: readonly Conflict[]): string {
  const paths = new Map<string, string[]>();
  for (const { manager, path } of conflicts) {
    const name = describe(manager);
    paths.set(name, [...(paths.get(name) ?? []), `- ${pathText(path)}`]);
  }
  return [...paths.keys()]
    .sort()
    .flatMap(name => [`conflicts with ${name}:`, ...paths.get(name)!])
    .join('\n');
}

function describe(manager: Manager): string {
  const { name, operation, apiVersion, subresource } = manager;
  return [
    JSON.stringify(name),
    ...(subresource ? [`with subresource ${JSON.stringify(subresource)}`] : []),
    ...(operation === 'Update' ? [`using ${apiVersion}`] : []),
  ].join(' ');
}
