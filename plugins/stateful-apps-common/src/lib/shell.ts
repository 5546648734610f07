import { StatefulSetFacts } from '../model';

const PLAIN = /^[\w@%+=:,./-]+$/;

/** Quotes a word for a POSIX shell, if necessary. */
export function quote(word: string): string {
  return PLAIN.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

/**
 * Template tag for commands that users paste. Quotes every inserted value, and
 * inserts a list as separate words. Do not insert a value inside quotes.
 */
export function shellCommand(
  parts: TemplateStringsArray,
  ...values: Array<
    string | number | undefined | ReadonlyArray<string | number | undefined>
  >
): string {
  const inserted = values.map(value =>
    [value]
      .flat()
      .map(word => quote(String(word ?? '')))
      .join(' '),
  );
  return parts.map((part, index) => part + (inserted[index] ?? '')).join('');
}

/**
 * The `kubectl exec` command for a server's container.
 *
 * @param pod - a name that the API server validated, or a shell variable.
 * @param command - already quoted for a shell.
 * @param input - whether the command reads standard input.
 */
export function execCommand(
  { namespace = '', app }: StatefulSetFacts,
  pod: string,
  command: string,
  input = false,
): string {
  const container = app.endpoint?.container;
  return [
    `kubectl -n ${quote(namespace)} exec${input ? ' -i' : ''} ${pod}`,
    ...(container ? [`-c ${quote(container)}`] : []),
    `-- ${command}`,
  ].join(' ');
}

/**
 * The command that queries a server's HTTP API through the Kubernetes API
 * server. Works only for endpoints that need no ACL token.
 *
 * @param path - below `/v1/`.
 */
export function serverRequestCommand(
  set: StatefulSetFacts,
  pod: string,
  path: string,
): string {
  return `kubectl get --raw ${quote(serverPath(set, pod, path))}`;
}

/** The pod proxy path of a server's HTTP API. */
export function serverPath(
  { namespace, app }: StatefulSetFacts,
  pod: string,
  path: string,
): string {
  const { port = 8500, scheme } = app.endpoint ?? {};
  const server = `${scheme === 'https' ? 'https:' : ''}${pod}:${port}`;
  return `/api/v1/namespaces/${namespace}/pods/${server}/proxy/v1/${path}`;
}

/** The command that merges fields into a StatefulSet's spec. */
export function patchSpecCommand(
  { namespace, name }: StatefulSetFacts,
  spec: object,
): string {
  const patch = JSON.stringify({ spec });
  return shellCommand`kubectl -n ${namespace} patch statefulset ${name} --type=merge -p ${patch}`;
}

/**
 * The command that deletes an object and creates it from `file`. A refused
 * create would leave nothing, so a dry run under a free name comes first.
 */
export function recreateCommand(
  kind: string,
  file: string,
  {
    namespace = '',
    name,
    startOrdinal = 0,
  }: { namespace?: string; name: string; startOrdinal?: number },
): string {
  const rename = JSON.stringify({ metadata: { name: 'recreate-dry-run' } });
  const keepPods = kind === 'StatefulSet' ? ['--cascade=orphan'] : [];
  const flags = ['--force', ...keepPods];
  const replace = shellCommand`kubectl patch --local -f ${file} -p ${rename} -o json | kubectl create --dry-run=server -f - && kubectl replace ${flags} -f ${file}`;
  if (kind !== 'StatefulSet') return replace;
  // Under a rule against pods without an owner, the StatefulSet would stay Terminating.
  const [first, orphan] = [
    `${name}-${startOrdinal}`,
    '{"metadata":{"ownerReferences":null}}',
  ];
  const check = shellCommand`for pod in $(kubectl -n ${namespace} get pod ${first} --ignore-not-found -o name); do kubectl -n ${namespace} patch "$pod" --dry-run=server --type=merge -p ${orphan}; done`;
  return `${check} && ${replace}`;
}

/** Creates an object. `echo` would interpret the backslashes in its JSON. */
export function createCommand(manifest: object): string {
  return shellCommand`printf %s ${JSON.stringify(manifest)} | kubectl create -f -`;
}
