import { cleanText } from '@stateful-apps/backstage-plugin-common/internal';
import {
  decode,
  endOfValue,
  Fields,
  fieldsOf,
  MsgpackError,
  MsgpackValue,
  text,
} from './msgpack';
import { protobufFields } from './protobuf';

/** How a record is matched between two snapshots, and how it is shown. */
export interface RecordIdentity {
  /** Never shown: the ID of a session or a prepared query acts as a secret. */
  id: string;
  name?: string;
  /** The fields whose change counts. */
  content: Fields;
}

type Identify = (fields: Fields) => Partial<RecordIdentity> | undefined;

const MAX_NAME_LENGTH = 200;

const byField =
  (id: string, name = 'Name'): Identify =>
  fields => ({ id: text(fields, id), name: text(fields, name) });

const byScopedName =
  (field: string): Identify =>
  fields => {
    const name = scopeOf(fields) + text(fields, field);
    return { id: name, name };
  };

const singleton: Identify = () => ({ id: 'config' });

/** A name is built only from the fields that are read here, so no secret can reach it. */
const IDENTITIES: Record<string, Identify> = {
  tokens(fields) {
    const id = text(fields, 'AccessorID');
    const secret = text(fields, 'SecretID');
    const description = text(fields, 'Description');
    // The anonymous token's secret is the word "anonymous".
    const isShown = description && !(secret && description.includes(secret));
    return { id, name: isShown ? `${id} "${description}"` : id };
  },
  policies: byField('ID'),
  roles: byField('ID'),
  authMethods: byField('Name'),
  bindingRules: fields => ({
    id: text(fields, 'ID'),
    name: `${text(fields, 'AuthMethod')}: ${text(fields, 'BindType')} ${text(fields, 'BindName')}`,
  }),
  sessions: fields => ({
    id: text(fields, 'ID'),
    name: `${text(fields, 'Name') || 'unnamed session'} on ${text(fields, 'Node')}`,
  }),
  nodes: fields => ({
    id: nodeName(fields),
    name: `${nodeName(fields)} at ${text(fields, 'Address')}`,
    content: only(fields, ['ID', 'Address']),
  }),
  services(fields) {
    const service = fieldsOf(fields.get('Service'));
    // The leader registers the servers, whatever the backup holds.
    if (text(service, 'Service') === 'consul') return undefined;
    const endpoint = Buffer.from(endpointOf(fields));
    return {
      id: JSON.stringify([
        nodeName(fields),
        scopeOf(service),
        text(service, 'ID'),
      ]),
      name: serviceName(fields),
      content: new Map([...service, ['Endpoint', endpoint]]),
    };
  },
  checks(fields) {
    const check = fieldsOf(fields.get('Check'));
    const id = text(check, 'CheckID');
    if (id === 'serfHealth') return undefined;
    return {
      id: JSON.stringify([nodeName(fields), scopeOf(check), id]),
      name: `${id} on ${nodeName(fields)}`,
      content: new Map([...check].filter(([field]) => field !== 'Output')),
    };
  },
  intentions: fields => ({
    id: text(fields, 'ID'),
    name: `${text(fields, 'SourceName')} to ${text(fields, 'DestinationName')}`,
  }),
  preparedQueries: byField('ID'),
  peerings: byScopedName('Name'),
  peeringTrustBundles: byScopedName('PeerName'),
  peeringSecrets: fields => ({ id: text(fields, 'PeerID') }),
  caRoots: byField('ID', 'ID'),
  caProviderStates: fields => ({ id: text(fields, 'ID') }),
  caConfig: singleton,
  autopilot: singleton,
};

/** The types that Consul stores as protobuf, with the field numbers that matter here. */
const PROTOBUF_FIELDS: Partial<Record<string, Record<number, string>>> = {
  peerings: { 2: 'Name', 3: 'Partition', 11: 'CreateIndex', 12: 'ModifyIndex' },
  peeringTrustBundles: {
    2: 'PeerName',
    3: 'Partition',
    6: 'CreateIndex',
    7: 'ModifyIndex',
  },
  peeringSecrets: { 1: 'PeerID' },
};

/**
 * Identifies a record of any type. One of an unknown type or layout has an
 * empty ID and no name, and is only counted.
 *
 * @returns `undefined` for a record that is not compared.
 */
export function identify(
  type: string,
  record: MsgpackValue,
): RecordIdentity | undefined {
  try {
    const names = PROTOBUF_FIELDS[type];
    const value =
      names && Buffer.isBuffer(record) ? protobufFields(record, names) : record;
    const found =
      type === 'configEntries'
        ? configEntry(record)
        : (IDENTITIES[type] ?? (() => ({})))(fieldsOf(value));
    if (!found) return undefined;
    const { id = '', name, content = fieldsOf(value) } = found;
    return { id, name: name && cleanText(name, MAX_NAME_LENGTH), content };
  } catch (error) {
    if (!(error instanceof MsgpackError)) throw error;
    return { id: '', content: new Map([['Record', record]]) };
  }
}

/** The record is a string that holds two msgpack values: the kind, and a request with the entry. */
function configEntry(record: MsgpackValue): RecordIdentity {
  if (!Buffer.isBuffer(record)) {
    throw new MsgpackError('a config entry has an unknown layout');
  }
  const kind = String(decode(record));
  const entry = fieldsOf(decode(record, endOfValue(record, 0))).get('Entry');
  // Some kinds, such as proxy-defaults, wrap the entry in a string again.
  const content = fieldsOf(Buffer.isBuffer(entry) ? decode(entry) : entry);
  const id = `${scopeOf(content)}${kind}/${text(content, 'Name') || kind}`;
  return { id, name: id, content };
}

/** Enterprise allows the same name in each partition and namespace. */
export function scopeOf(fields: Fields): string {
  const partition = text(fields, 'Partition') || 'default';
  const namespace = text(fields, 'Namespace') || 'default';
  const scope = `[${partition}/${namespace}] `;
  return scope === '[default/default] ' ? '' : scope;
}

function nodeName(registration: Fields): string {
  const peer = text(registration, 'PeerName');
  const name = scopeOf(registration) + text(registration, 'Node');
  return peer ? `${name} of peer ${peer}` : name;
}

/** The `address:port` of a service, with commas between several ports. Without an address of its own, it has its node's. */
export function endpointOf(registration: Fields): string {
  const service = fieldsOf(registration.get('Service'));
  const address = text(service, 'Address') || text(registration, 'Address');
  return `${address}:${portsOf(service).join(',') || 0}`;
}

/** Since Consul 1.22, a service can have named `Ports` instead of one `Port`. */
function portsOf(service: Fields): number[] {
  const named = service.get('Ports');
  const ports = [service, ...(Array.isArray(named) ? named : [])].map(it =>
    Number(fieldsOf(it).get('Port')),
  );
  return [...new Set(ports.filter(Boolean))].sort((a, b) => a - b);
}

/** A service instance for display, such as `shop on node-1 at 10.0.0.7:80`. */
export function serviceName(registration: Fields): string {
  const service = fieldsOf(registration.get('Service'));
  return cleanText(
    `${scopeOf(service)}${text(service, 'Service')} on ${nodeName(registration)} at ${endpointOf(registration)}`,
    MAX_NAME_LENGTH,
  );
}

function only(fields: Fields, names: string[]): Fields {
  return new Map([...fields].filter(([name]) => names.includes(name)));
}
