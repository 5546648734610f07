import {
  AppRef,
  RepairRequest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  ALL_OPERATIONS,
  isRestore,
  OPERATION_PARAMETERS,
  operationOf,
  OperationParameter,
} from '@stateful-apps/backstage-plugin-common/internal';
import { useMemo } from 'react';
import { useLocation, useSearchParams } from 'react-router-dom';
import { repairQuery } from '../../api/repairQuery';

/** What the page has open: the plan for a request, or an approved repair. */
type OpenRepair = { request: RepairRequest } | { id: string };

const REPAIR_PARAMETERS = [
  'repair',
  ...Object.keys(OPERATION_PARAMETERS),
  'backup',
  'key',
  'prefix',
  'safetyBackup',
];

/**
 * Reads the open plan or repair from the URL. Plans use the API's parameters:
 * `?repair=restart-pod&ordinal=1`. The backend validates the values.
 */
export function readOpenRepair(
  parameters: URLSearchParams,
  app: AppRef,
): OpenRepair | undefined {
  const id = stringifyAppRef(app);
  const repair = parameters.get('repair');
  if (!repair || (parameters.get('app') ?? id) !== id) return undefined;
  if (!Object.hasOwn(ALL_OPERATIONS, repair)) return { id: repair };
  const named = { repair } as RepairRequest;
  if (isRestore(named)) return { request: readRestore(parameters) };
  const read = (name: string) => {
    const value = parameters.get(name) ?? '';
    const { type } = OPERATION_PARAMETERS[name as OperationParameter];
    if (type === 'settings') return readSettings(value);
    return type === 'count' ? parseInt(value, 10) : value;
  };
  const values = Object.entries(operationOf(named).parameters ?? {})
    .filter(
      ([name, presence]) => presence === 'required' || parameters.get(name),
    )
    .map(([name]) => [name, read(name)]);
  return { request: { ...named, ...Object.fromEntries(values) } };
}

/** A link that was cut off opens the form with the current settings. */
function readSettings(json: string): object {
  try {
    const value = JSON.parse(json);
    return value?.constructor === Object ? value : {};
  } catch {
    return {};
  }
}

function readRestore(parameters: URLSearchParams): RepairRequest {
  const keys = parameters.getAll('key');
  const prefix = parameters.get('prefix');
  return {
    repair: 'restore',
    backup: parameters.get('backup') ?? '',
    ...(keys.length > 0 && { keys }),
    ...(prefix && { prefix }),
    ...(parameters.get('safetyBackup') === 'skip' && { safetyBackup: 'skip' }),
  };
}

/** The query parameters with another plan or repair open, or with none. */
export function writeOpenRepair(
  parameters: URLSearchParams,
  app: AppRef,
  open: OpenRepair | undefined,
): URLSearchParams {
  const next = new URLSearchParams(parameters);
  const id = stringifyAppRef(app);
  for (const name of REPAIR_PARAMETERS) next.delete(name);
  if (!open) return next;
  next.set('app', id);
  if ('id' in open) next.set('repair', open.id);
  else
    repairQuery(open.request).forEach((value, name) =>
      next.append(name, value),
    );
  return next;
}

/**
 * The open plan or repair of an app. It is kept in the URL, so that it can be
 * shared.
 */
export function useOpenRepair(app: AppRef): {
  open?: OpenRepair;
  show(open: OpenRepair | undefined): void;
  /** The URL that opens a plan or repair. */
  linkTo(open: OpenRepair): string;
} {
  const [parameters, setParameters] = useSearchParams();
  const { cluster, namespace, name } = app;
  // Long settings are in the fragment, which no web server limits.
  const { hash } = useLocation();
  const open = useMemo(
    () =>
      readOpenRepair(new URLSearchParams(`${parameters}&${hash.slice(1)}`), {
        cluster,
        namespace,
        name,
      }),
    [parameters, hash, cluster, namespace, name],
  );
  return {
    open,
    show: next =>
      setParameters(before => writeOpenRepair(before, app, next), {
        // Back always returns to the board, however many plans were open in
        // between.
        replace: open !== undefined,
      }),
    linkTo: next => `?${writeOpenRepair(parameters, app, next)}`,
  };
}
