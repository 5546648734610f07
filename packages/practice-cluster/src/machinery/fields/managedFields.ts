import { KubeObject } from '../../types';
import { isPlainObject } from '../patch/isPlainObject';
import { fieldsV1 } from './fieldsV1';
import { Manager } from './Manager';

/** `metadata.managedFields`, read and written. */
export const managedFields = {
  /** `undefined` if an entry cannot be read. */
  decode(entries: unknown): Manager[] | undefined {
    if (entries === undefined) return [];
    if (!Array.isArray(entries)) return undefined;
    const managers = entries.map(decodeEntry);
    return managers.includes(undefined) ? undefined : (managers as Manager[]);
  },

  /** In Kubernetes' order; no managers, no field. */
  set({ metadata }: KubeObject, managers: readonly Manager[]): void {
    if (managers.length === 0) delete metadata.managedFields;
    else metadata.managedFields = [...managers].sort(inOrder).map(encodeEntry);
  },
};

function decodeEntry(entry: unknown): Manager | undefined {
  if (!isPlainObject(entry)) return undefined;
  const { manager, operation, apiVersion, time, subresource } = entry;
  const fields = fieldsV1.decode(entry.fieldsV1);
  if (!fields || entry.fieldsType !== 'FieldsV1') return undefined;
  if (operation !== 'Apply' && operation !== 'Update') return undefined;
  if (typeof apiVersion !== 'string') return undefined;
  return {
    name: typeof manager === 'string' ? manager : '',
    operation,
    apiVersion,
    fields,
    ...(typeof time === 'string' ? { time } : {}),
    ...(typeof subresource === 'string' ? { subresource } : {}),
  };
}

function encodeEntry(manager: Manager): object {
  const { name, operation, apiVersion, time, subresource, fields } = manager;
  return {
    manager: name,
    operation,
    apiVersion,
    ...(time ? { time } : {}),
    fieldsType: 'FieldsV1',
    fieldsV1: fieldsV1.encode(fields),
    ...(subresource ? { subresource } : {}),
  };
}

function inOrder(one: Manager, other: Manager): number {
  return (
    compare(one.operation, other.operation) ||
    compare(one.time ?? '', other.time ?? '') ||
    compare(one.name, other.name) ||
    compare(one.subresource ?? '', other.subresource ?? '')
  );
}

function compare(one: string, other: string): number {
  if (one === other) return 0;
  return one < other ? -1 : 1;
}
