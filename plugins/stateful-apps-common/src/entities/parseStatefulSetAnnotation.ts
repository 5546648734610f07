import { ANNOTATION_STATEFULSET } from '../annotations';
import { quoteValue, splitList } from '../input/text';

const ANNOTATION_LENGTH = 4096;
const REFERENCES = 50;
const NAMESPACE_PATTERN = /^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/;
const NAME_PATTERN =
  /^(?=.{1,253}$)[a-z0-9](?:[-a-z0-9]*[a-z0-9])?(?:\.[a-z0-9](?:[-a-z0-9]*[a-z0-9])?)*$/;
const CLUSTER_LENGTH = 253;
const EXAMPLE =
  'Write [cluster/]namespace/name, for example prod/course/consul.';

/**
 * A StatefulSet reference in an annotation. Without a cluster, it matches in
 * every cluster.
 */
export interface StatefulSetReference {
  cluster?: string;
  namespace: string;
  name: string;
}

/** References, or what is wrong with the annotation. */
export type ParsedStatefulSetAnnotation =
  | { refs: StatefulSetReference[]; error?: undefined }
  | { refs?: undefined; error: string };

function fail(problem: string): ParsedStatefulSetAnnotation {
  return {
    error: `Annotation ${ANNOTATION_STATEFULSET}: ${problem}. ${EXAMPLE}`,
  };
}

/**
 * Parses the annotation `stateful-apps.io/statefulset`: references of the form
 * `[cluster/]namespace/name`, separated by commas, line breaks or spaces. One
 * invalid reference fails the whole value, so a partial list never looks complete.
 *
 * @param clusters - Known cluster names. They are recognized even if they contain a separator.
 */
export function parseStatefulSetAnnotation(
  text: string,
  clusters: Iterable<string> = [],
): ParsedStatefulSetAnnotation {
  if (text.length > ANNOTATION_LENGTH) {
    return fail(`it is longer than ${ANNOTATION_LENGTH} characters`);
  }
  const parsed = parseItems(text, clusters);
  if (parsed.length === 0) return fail('"" names no StatefulSet');
  if (parsed.length > REFERENCES) {
    return fail(`it names more than ${REFERENCES} StatefulSets`);
  }
  const refs: StatefulSetReference[] = [];
  for (const item of parsed) {
    if (typeof item === 'string') return fail(item);
    refs.push(item);
  }
  return { refs };
}

/** A reference, or why the text is not one. */
type Item = StatefulSetReference | string;

function parseItems(text: string, clusters: Iterable<string>): Item[] {
  const unusual = [...clusters]
    .filter(name => /[^\w.:/-]/.test(name))
    .sort((a, b) => b.length - a.length);
  const items: Item[] = [];
  let rest = text.trim().replace(/^\[(.*)\]$/s, '$1');
  for (;;) {
    // Also skips the dashes of a YAML list inside a block scalar.
    rest = rest.replace(/^(?:[\s,;]|-\s)+/, '');
    if (rest === '') return items;
    const start = rest;
    const cluster = unusual.find(name => start.startsWith(`${name}/`));
    const tail =
      cluster && rest.slice(cluster.length + 1).split(/[\s,;]/, 1)[0];
    const known = tail ? parseReference(tail) : '';
    if (cluster && tail && typeof known !== 'string' && !known.cluster) {
      items.push({ cluster, ...known });
      rest = rest.slice(cluster.length + 1 + tail.length);
    } else {
      const [line] = rest.split(/[,\r\n]/, 1);
      // A space separates references only if every word is one: it may be part of a cluster name.
      const words = splitList(line).map(parseReference);
      const isList = words.every(word => typeof word !== 'string');
      items.push(...(isList ? words : [parseReference(line)]));
      rest = rest.slice(line.length);
    }
  }
}

/** Splits at the last two slashes, because a cluster name such as an EKS ARN may contain more. */
function parseReference(input: string): Item {
  const text = input.trim().replace(/^(["'])(.*)\1$/, '$2');
  const segments = text.split('/');
  if (segments.length < 2) return `${quoteValue(text)} has no namespace`;
  const [namespace, name] = segments.slice(-2).map(it => it.trim());
  if (!NAMESPACE_PATTERN.test(namespace.toLowerCase())) {
    return `${quoteValue(namespace)} is not a valid namespace name`;
  }
  if (!NAME_PATTERN.test(name.toLowerCase())) {
    return `${quoteValue(name)} is not a valid StatefulSet name`;
  }
  const ref = { namespace: namespace.toLowerCase(), name: name.toLowerCase() };
  if (segments.length === 2) return ref;
  const cluster = segments.slice(0, -2).join('/').trim();
  return cluster === '' || cluster.length > CLUSTER_LENGTH
    ? `${quoteValue(cluster)} is not a valid cluster name`
    : { cluster, ...ref };
}
