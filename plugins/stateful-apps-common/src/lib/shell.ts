import { StatefulSetFacts } from '../model';

const PLAIN = /^[\w@%+=:,./-]+$/;

/** A word as a shell reads it back. @internal */
export function quote(word: string): string {
  return PLAIN.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

type Word = string | number | undefined;

/**
 * Template tag for commands that users paste. Quotes every inserted value, and
 * inserts a list as separate words. Do not insert a value inside quotes.
 *
 * @public
 */
export function shellCommand(
  parts: TemplateStringsArray,
  ...values: Array<Word | readonly Word[]>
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
 * The line that runs something in the container of a server.
 *
 * @param pod - a name that the API server validated, or a shell variable.
 * @param command - as a shell reads it.
 * @param input - whether it reads standard input.
 * @internal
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
 * The line that asks a server's HTTP API through the API server of Kubernetes.
 * Only for what Consul tells without a token.
 *
 * @param path - below `/v1/`.
 * @internal
 */
export function serverRequestCommand(
  set: StatefulSetFacts,
  pod: string,
  path: string,
): string {
  return `kubectl get --raw ${quote(serverPath(set, pod, path))}`;
}

/** The path of a server's HTTP API at the API server. @internal */
export function serverPath(
  { namespace, app }: StatefulSetFacts,
  pod: string,
  path: string,
): string {
  const { port = 8500, scheme } = app.endpoint ?? {};
  const server = `${scheme === 'https' ? 'https:' : ''}${pod}:${port}`;
  return `/api/v1/namespaces/${namespace}/pods/${server}/proxy/v1/${path}`;
}

/** The line that changes fields in the spec of a StatefulSet and leaves the others as they are. @internal */
export function patchSpecCommand(
  { namespace, name }: StatefulSetFacts,
  spec: object,
): string {
  const patch = JSON.stringify({ spec });
  return shellCommand`kubectl -n ${namespace} patch statefulset ${name} --type=merge -p ${patch}`;
}
