import {
  AppRef,
  RepairKind,
  RepairRequest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useMemo } from 'react';
import { useSearchParams } from 'react-router-dom';
import { repairQuery } from '../../api/repairQuery';

/** What is open of an app's repairs: the plan of one that is asked for, or one that was approved. */
type OpenRepair = { request: RepairRequest } | { id: string };

/** What each kind of repair has to know beside its kind. */
const ABOUT: Record<
  Exclude<RepairKind, 'restore'>,
  'ordinal' | 'replicas' | 'nodeId' | 'member' | undefined
> = {
  quorum: undefined,
  'remove-peer': 'nodeId',
  'force-leave': 'member',
  'restart-pod': 'ordinal',
  'refresh-volume': 'ordinal',
  'release-pod': 'ordinal',
  'recreate-claim': 'ordinal',
  'free-rollout': undefined,
  restart: undefined,
  scale: 'replicas',
  'roll-back': undefined,
};
const KINDS = new Map(Object.entries(ABOUT));
const OURS = [
  'app',
  'repair',
  'ordinal',
  'replicas',
  'nodeId',
  'member',
  'backup',
  'key',
  'prefix',
  'safetyBackup',
];

/**
 * What an address says is open of an app's repairs. A plan is named as in the
 * API: `?repair=restart-pod&ordinal=1`. What is not known there is refused by it.
 */
export function readOpenRepair(
  parameters: URLSearchParams,
  app: AppRef,
): OpenRepair | undefined {
  const id = stringifyAppRef(app);
  const repair = parameters.get('repair');
  if (!repair || (parameters.get('app') ?? id) !== id) return undefined;
  if (repair === 'restore') return { request: readRestore(parameters) };
  if (!KINDS.has(repair)) return { id: repair };
  const about = KINDS.get(repair);
  if (!about) return { request: { repair } as RepairRequest };
  const value = parameters.get(about) ?? '';
  const isCount = about === 'ordinal' || about === 'replicas';
  return {
    request: {
      repair,
      [about]: isCount ? parseInt(value, 10) : value,
    } as RepairRequest,
  };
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

/** An address with something else open of an app's repairs, or nothing. */
export function writeOpenRepair(
  parameters: URLSearchParams,
  app: AppRef,
  open: OpenRepair | undefined,
): URLSearchParams {
  const next = new URLSearchParams(parameters);
  const id = stringifyAppRef(app);
  const addressed = parameters.get('app');
  for (const name of OURS) next.delete(name);
  // `tab` and `pod` belong to the app that `app` names.
  if (addressed && addressed !== id) {
    next.delete('tab');
    next.delete('pod');
  } else if (addressed && next.has('tab')) {
    next.set('app', id);
  }
  if (!open) return next;
  next.set('app', id);
  if ('id' in open) next.set('repair', open.id);
  else
    repairQuery(open.request).forEach((value, name) =>
      next.append(name, value),
    );
  return next;
}

/** What is open of an app's repairs. It stands in the address, so that it can be sent to somebody else. */
export function useOpenRepair(app: AppRef): {
  open?: OpenRepair;
  show(open: OpenRepair | undefined): void;
  /** The address that shows something. */
  linkTo(open: OpenRepair): string;
} {
  const [parameters, setParameters] = useSearchParams();
  const { cluster, namespace, name } = app;
  const open = useMemo(
    () => readOpenRepair(parameters, { cluster, namespace, name }),
    [parameters, cluster, namespace, name],
  );
  return {
    open,
    show: next =>
      setParameters(before => writeOpenRepair(before, app, next), {
        // One step back leads to the board, whatever was open in between.
        replace: open !== undefined,
      }),
    linkTo: next => `?${writeOpenRepair(parameters, app, next)}`,
  };
}
