import { asList, asName, asRecord } from '../../lib/json';
import {
  LabelRequirement,
  NodeRequirement,
  PersistentVolumeFacts,
} from '../../model';
import { projectTerm } from '../nodeTerms';
import { isNetworkDisk, projectSingleCopy } from '../storageDrivers';
import { projectMeta, projectSelector } from './metadata';
import { BOUND_BY_CONTROLLER, projectBytes } from './storage';

/**
 * Node labels that identify one host. Local volume drivers add their own, such
 * as `topology.topolvm.io/node`.
 */
const HOST_LABEL = /^kubernetes\.io\/hostname$|\/node(?:name)?$/;
/**
 * Zone labels, such as `topology.kubernetes.io/zone` and
 * `topology.ebs.csi.aws.com/zone`.
 */
const ZONE_LABEL = /\/zone$/;
/** Labels that many nodes share, even if only one node has them at the moment. */
const GROUP_LABEL =
  /(?:^|[/.-])(?:zone|region|location|datacenter|rack|domain|site|az|os|arch|instance-type|compute-type)$|^disk-type\./;

function allowedValues(term: unknown, label: RegExp): string[] | undefined {
  for (const item of asList(asRecord(term)?.matchExpressions, 32)) {
    const expression = asRecord(item);
    const key = asName(expression?.key, 317);
    if (!key || !label.test(key) || expression?.operator !== 'In') continue;
    const values: string[] = [];
    for (const value of asList(expression.values, 64)) {
      const name = asName(value, 253);
      if (name) values.push(name);
    }
    return values;
  }
  return undefined;
}

/** Terms are alternatives: a volume is restricted only if every term restricts it. */
function allowedByAll(terms: unknown[], label: RegExp): string[] | undefined {
  if (terms.length === 0) return undefined;
  const allowed = new Set<string>();
  for (const term of terms) {
    const values = allowedValues(term, label);
    if (!values) return undefined;
    for (const value of values) allowed.add(value);
  }
  return [...allowed];
}

/** `matchFields` can only name `metadata.name`, which is treated as one more label. */
function requirementsOf(term: unknown): LabelRequirement[] {
  const { matchExpressions, matchFields } = asRecord(term) ?? {};
  const all = [...asList(matchExpressions, 32), ...asList(matchFields, 32)];
  // `Gt` and `Lt` are dropped; they do not single out a node.
  return all.flatMap(
    item =>
      projectSelector({ matchExpressions: [item] })?.matchExpressions ?? [],
  );
}

/**
 * The terms, if resolving them to nodes requires labels other than the host
 * name.
 */
function termsToResolve(terms: unknown[]): LabelRequirement[][] | undefined {
  const all = terms.map(requirementsOf);
  const selectors = all.map(term =>
    term.filter(it => it.operator === 'In' && !GROUP_LABEL.test(it.key)),
  );
  const needsLabels =
    selectors.every(term => term.length > 0) &&
    selectors.flat().some(({ key }) => key !== 'kubernetes.io/hostname');
  return needsLabels ? all : undefined;
}

/** The nodes and zones that a PersistentVolume's node affinity allows. */
function projectVolumeAffinity(spec: Record<string, unknown> | undefined): {
  nodes?: string[];
  zones?: string[];
  terms?: LabelRequirement[][];
  affinity: NodeRequirement[][];
} {
  const required = asRecord(asRecord(spec?.nodeAffinity)?.required);
  const terms = asList(required?.nodeSelectorTerms, 32);
  return {
    nodes: allowedByAll(terms, HOST_LABEL),
    zones: allowedByAll(terms, ZONE_LABEL),
    terms: termsToResolve(terms),
    affinity: terms.map(projectTerm),
  };
}

/** Objects in a volume's spec that are not its source. */
const NOT_SOURCES = new Set(['capacity', 'claimRef', 'nodeAffinity']);

function projectClaimRef(value: unknown): PersistentVolumeFacts['claim'] {
  const reference = asRecord(value);
  const namespace = asName(reference?.namespace, 63);
  const name = asName(reference?.name, 253);
  if (!namespace || !name) return undefined;
  const uid = asName(reference?.uid, 128);
  return { namespace, name, ...(uid && { uid }) };
}

/** Projects a PersistentVolume. */
export function projectPersistentVolume(
  raw: unknown,
): PersistentVolumeFacts | undefined {
  const meta = projectMeta(raw, false);
  if (!meta) return undefined;
  const spec = asRecord(meta.object.spec);
  const source =
    spec &&
    Object.keys(spec).find(key => !NOT_SOURCES.has(key) && asRecord(spec[key]));
  const facts: PersistentVolumeFacts = {
    ...meta.facts,
    source: asName(source, 63) ?? 'unknown',
  };
  const phase = asName(asRecord(meta.object.status)?.phase, 63);
  if (phase) facts.phase = phase;
  const driver = asName(asRecord(spec?.csi)?.driver, 253);
  if (driver) facts.driver = driver;
  const capacity = projectBytes(spec?.capacity);
  if (capacity !== undefined) facts.capacityBytes = capacity;
  const storageClassName = asName(spec?.storageClassName, 253);
  if (storageClassName) facts.storageClassName = storageClassName;
  const attributes = asName(spec?.volumeAttributesClassName, 253);
  if (attributes) facts.volumeAttributesClassName = attributes;
  const reclaimPolicy = asName(spec?.persistentVolumeReclaimPolicy, 63);
  if (reclaimPolicy) facts.reclaimPolicy = reclaimPolicy;
  const claim = projectClaimRef(spec?.claimRef);
  if (claim) facts.claim = claim;
  if (asRecord(meta.metadata.annotations)?.[BOUND_BY_CONTROLLER])
    facts.wasUnreserved = true;
  const { nodes, zones, terms, affinity } = projectVolumeAffinity(spec);
  if (nodes) facts.pinnedToNodes = nodes;
  else if (!terms)
    Object.assign(
      facts,
      projectSingleCopy(spec?.csi, meta.metadata.annotations),
    );
  if (
    affinity.some(
      term =>
        term.length !== 1 ||
        term[0].key !== 'kubernetes.io/hostname' ||
        term[0].operator !== 'In',
    )
  )
    facts.nodeAffinity = affinity;
  if (zones?.length) facts.pinnedToZones = zones;
  if (terms && !isNetworkDisk(facts)) facts.nodeSelectorTerms = terms;
  return facts;
}
