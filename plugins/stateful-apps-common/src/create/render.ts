import { LABEL_GOSSIP_KEY } from '../annotations';
import { quote } from '../lib/shell';
import { reloadCommand } from './consul/secrets';
import { AppManifests, SecretNeed } from './manifests';
import { secretCommand } from './secretCommand';
import { toYaml } from './toYaml';

const PURPOSES: Record<SecretNeed['purpose'], string> = {
  'gossip-key': 'the key with which servers encrypt their gossip',
  'certificate-authority':
    'the certificate authority of this cluster. No pod mounts it; keep a copy of it, as new certificates need it',
  'server-certificate':
    'the certificate by which servers and clients know a server. Make it after the authority, in the same folder',
  'bootstrap-token':
    'the token that may do everything, with which policies and further tokens are made',
};

function secretNotes(secrets: SecretNeed[]): string[] {
  if (secrets.length === 0) return [];
  return [
    '## Secrets',
    '',
    'They are not in these files. Make them first, in this order, with OpenSSL 3 and kubectl; what exists is kept.',
    ...(secrets.some(({ purpose }) => purpose === 'certificate-authority')
      ? [
          'Remove `ca.key` and `tls.key` from the folder afterwards, and never commit them.',
        ]
      : []),
    ...secrets.flatMap(need => [
      '',
      `\`${need.name}\`: ${PURPOSES[need.purpose]}.`,
      '',
      '```sh',
      secretCommand(need),
      '```',
    ]),
    '',
  ];
}

/** Not as blocks of commands: those make the app, from the first to the last. */
function renewalNotes(secrets: SecretNeed[], app: string): string[] {
  return secrets.flatMap(need => {
    if (need.purpose !== 'server-certificate') return [];
    const { name, namespace, authority } = need;
    const kubectl = `kubectl -n ${namespace}`;
    const reload = reloadCommand({ namespace, name: app });
    return [
      '',
      '## Renew the certificate',
      '',
      `The certificate in \`${name}\` ends 365 days after it was made, and the servers then refuse each other. Before that:`,
      '',
      `1. Get the authority back: \`for part in crt key; do ${kubectl} get secret ${authority} -o jsonpath="{.data.tls\\.$part}" | base64 -d > ca.$part; done\``,
      `2. Take the old certificate away, \`${kubectl} delete secret ${name}\`, and make another one by the command above. Remove the keys from the folder again.`,
      `3. Two minutes later, when it has reached the pods, have the servers read it: \`${reload}\``,
    ];
  });
}

/** Kubernetes never lets templates of claims change, and there are StatefulSets that have them without this label. */
function claimNotes({ objects }: AppManifests, path: string): string[] {
  const isMarked = objects.some(
    object =>
      object.kind === 'StatefulSet' &&
      object.spec?.volumeClaimTemplates?.some(
        ({ metadata }) => metadata?.labels?.[LABEL_GOSSIP_KEY] !== undefined,
      ),
  );
  if (!isMarked) return [];
  return [
    `Where the StatefulSet stands already, and its \`volumeClaimTemplates\` lack the label \`${LABEL_GOSSIP_KEY}\`, take it out of \`${path}\` first: Kubernetes never lets them change, and would refuse the StatefulSet.`,
    '',
  ];
}

/** What a person needs to know to apply the objects. @internal */
function renderNotes(manifests: AppManifests, path: string): string {
  const { name, namespace } = manifests.objects.at(-1)!.metadata;
  const apply = `kubectl apply --server-side --field-manager=stateful-apps -f ${quote(
    path,
  )}`;
  return [
    `# ${name}`,
    '',
    `\`${path}\` has the objects of the app \`${name}\` for the namespace \`${namespace}\`, which must exist.`,
    '',
    ...secretNotes(manifests.secrets),
    '## Apply',
    '',
    ...claimNotes(manifests, path),
    '```sh',
    apply,
    `kubectl -n ${namespace} rollout status statefulset ${name}`,
    '```',
    ...renewalNotes(manifests.secrets, name),
    '',
  ].join('\n');
}

/** A file of text. @public */
export interface RenderedFile {
  /** Relative, with `/`. */
  path: string;
  content: string;
}

/**
 * The files of an app for a repository: `<name>.yaml` with its objects in the
 * order of writing, and `<name>.md` that says how to apply them. There is no
 * secret in them: for each Secret the second has the command that makes it.
 *
 * @public
 */
export function renderYaml(manifests: AppManifests): RenderedFile[] {
  const name = manifests.objects[0].metadata.labels?.app;
  const path = `${name}.yaml`;
  return [
    { path, content: manifests.objects.map(toYaml).join('---\n') },
    { path: `${name}.md`, content: renderNotes(manifests, path) },
  ];
}
