import { AppView, RepairKind, RepairRequest } from '../../model';
import {
  Definitions,
  OperationDefinition,
  RequestOf,
} from './OperationDefinition';
import { OPERATION_PARAMETERS, OperationParameter } from './parameters';
import { RECOVERIES } from './recoveries';
import { REPLICA_OPERATIONS } from './replicas';
import { SNAPSHOT_OPERATIONS } from './snapshots';
import { SET_OPERATIONS } from './statefulSet';
import { VOLUME_OPERATIONS } from './volumes';

export type OperationKind = Exclude<RepairKind, keyof typeof RECOVERIES>;

const POD_OPERATIONS = { ...REPLICA_OPERATIONS, ...SET_OPERATIONS };
const STORAGE_OPERATIONS = { ...VOLUME_OPERATIONS, ...SNAPSHOT_OPERATIONS };

/**
 * Every maintenance operation. The type of a request, its validation, the OpenAPI
 * parameters, URLs, action inputs and metric labels are derived from this table.
 */
export const OPERATIONS: Readonly<Record<OperationKind, OperationDefinition>> =
  { ...POD_OPERATIONS, ...STORAGE_OPERATIONS };

export const ALL_OPERATIONS: Readonly<Record<RepairKind, OperationDefinition>> =
  { quorum: RECOVERIES.quorum, ...OPERATIONS, restore: RECOVERIES.restore };

/** @returns `undefined` unless it is the name of a maintenance operation. */
export function findOperation(name: string): OperationDefinition | undefined {
  return Object.hasOwn(OPERATIONS, name)
    ? OPERATIONS[name as OperationKind]
    : undefined;
}

/** Empty for a stored request of a later release. */
export function operationOf({
  repair,
}: Pick<RepairRequest, 'repair'>): Partial<OperationDefinition> {
  return ALL_OPERATIONS[repair] ?? {};
}

type Taking<TRequest, P> = TRequest extends unknown
  ? P extends keyof TRequest
    ? TRequest
    : never
  : never;

/** Whether a request's operation has this parameter. Unlike `in`, it also holds if an optional value is omitted. */
export function takes<P extends OperationParameter>(
  request: RepairRequest,
  parameter: P,
): request is Taking<RepairRequest, P> {
  return operationOf(request).parameters?.[parameter] !== undefined;
}

/** For example "For scale: the new number of replicas". */
export function describeParameter(parameter: OperationParameter): string {
  const names = Object.entries(OPERATIONS).flatMap(([name, { parameters }]) =>
    parameters?.[parameter] ? name : [],
  );
  const list = new Intl.ListFormat('en-GB').format(names);
  return `For ${list}: ${OPERATION_PARAMETERS[parameter].description}`;
}

/** Whether an operation answers this status or recommendation. */
export function isRemedyFor(reason: string, request: RepairRequest): boolean {
  return operationOf(request).remedies?.some(it => it === reason) ?? false;
}

/** The requests of one operation that make sense for an app in its current state. */
export function offersOf<K extends RepairKind>(
  repair: K,
  view: AppView,
): Array<RequestOf<K>> {
  const { offers, isConsulOnly } = ALL_OPERATIONS[repair];
  if (offers === 'never' || (isConsulOnly && view.kind !== 'consul')) return [];
  return offers(view).map(it => ({ repair, ...it }) as RequestOf<K>);
}

function offersIn(definitions: Definitions, view: AppView): RepairRequest[] {
  return Object.keys(definitions).flatMap(it =>
    offersOf(it as RepairKind, view),
  );
}

/** The offers that concern pods and settings: replica by replica, and then those for the app. */
export function offerRepairs(view: AppView): RepairRequest[] {
  const rank = (it: RepairRequest) =>
    ('ordinal' in it ? it.ordinal : undefined) ?? Number.MAX_VALUE;
  return offersIn(POD_OPERATIONS, view).sort((a, b) => rank(a) - rank(b));
}

/** The offers that concern PVCs and snapshots. */
export function offerVolumeOperations(view: AppView): RepairRequest[] {
  return offersIn(STORAGE_OPERATIONS, view);
}
