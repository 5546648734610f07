import { LABEL_GOSSIP_KEY } from '../annotations';
import { shellCommand } from '../lib/shell';
import { clientAccessSteps } from './consul/clientAccess';
import { reloadCommand } from './consul/secrets';
import { AppManifests, KubernetesObject, SecretNeed } from './manifests';
import { secretCommand } from './secretCommand';
import { toYaml } from './toYaml';

const PURPOSES: Record<SecretNeed['purpose'], string> = {
  'gossip-key': 'the gossip encryption key',
  'certificate-authority':
    'the CA of this cluster. No pod mounts it. Keep a copy, because new certificates require it',
  'server-certificate':
    'the server certificate. Create it after the CA, in the same folder',
  'bootstrap-token':
    'the ACL management token, used to create policies and other tokens',
};

function secretNotes(secrets: SecretNeed[]): string[] {
  if (secrets.length === 0) return [];
  return [
    '## Secrets',
    '',
    'These files contain no Secrets. Create them first, in this order, with OpenSSL 3 and kubectl. Existing Secrets are kept.',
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

/**
 * Uses inline code, because the code blocks together must form a script that
 * creates the app.
 */
function clientNotes(
  secrets: SecretNeed[],
  ref: { namespace: string; name: string },
): string[] {
  const purposes = secrets.map(({ purpose }) => purpose);
  const steps = clientAccessSteps(ref, {
    tls: purposes.includes('server-certificate'),
    acls: purposes.includes('bootstrap-token'),
  });
  if (steps.length === 0) return [];
  return [
    '',
    '## Connect a client',
    '',
    ...steps.map(
      ({ purpose, command }, index) =>
        `${index + 1}. ${purpose}: \`${command}\``,
    ),
  ];
}

/** Uses inline code, as `clientNotes` does. */
function renewalNotes(secrets: SecretNeed[], app: string): string[] {
  return secrets.flatMap(need => {
    if (need.purpose !== 'server-certificate') return [];
    const { name, namespace, authority } = need;
    const reload = reloadCommand({ namespace, name: app });
    return [
      '',
      '## Renew the certificate',
      '',
      `The certificate in \`${name}\` lasts ten years, as the CA does. To replace it earlier:`,
      '',
      `1. Retrieve the CA: \`${shellCommand`for part in crt key; do kubectl -n ${namespace} get secret ${authority} -o jsonpath="{.data.tls\\.$part}" | base64 -d > ca.$part; done`}\``,
      `2. Delete the old certificate with \`${shellCommand`kubectl -n ${namespace} delete secret ${name}`}\`, and create a new one with the command above. Then remove the keys from the folder.`,
      `3. Wait two minutes for the certificate to reach the pods, then reload the servers: \`${reload}\``,
    ];
  });
}

/**
 * PVC templates are immutable, and some existing StatefulSets lack this label.
 */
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
    `If the StatefulSet already exists and its \`volumeClaimTemplates\` lack the label \`${LABEL_GOSSIP_KEY}\`, remove that label from \`${path}\` first. The templates are immutable, so Kubernetes would reject the StatefulSet.`,
    '',
  ];
}

/** The instructions for applying the objects. */
function renderNotes(manifests: AppManifests, path: string): string {
  const { name, namespace } = manifests.objects.at(-1)!.metadata;
  const apply = shellCommand`kubectl apply --server-side --field-manager=stateful-apps -f ${path}`;
  return [
    `# ${name}`,
    '',
    `\`${path}\` contains the objects of the app \`${name}\`. The namespace \`${namespace}\` must exist.`,
    '',
    ...secretNotes(manifests.secrets),
    '## Apply',
    '',
    ...claimNotes(manifests, path),
    '```sh',
    apply,
    shellCommand`kubectl -n ${namespace} rollout status statefulset ${name}`,
    '```',
    ...clientNotes(manifests.secrets, { namespace, name }),
    ...renewalNotes(manifests.secrets, name),
    '',
  ].join('\n');
}

/** A text file. @public */
export interface RenderedFile {
  /** Relative, with `/`. */
  path: string;
  content: string;
}

/**
 * Renders an app for a repository: `<name>.yaml` with its objects in write
 * order, and `<name>.md` with instructions. Neither contains a secret; the
 * instructions have a command that creates each Secret.
 *
 * @public
 */
export function renderYaml(manifests: AppManifests): RenderedFile[] {
  const name = manifests.objects[0].metadata.labels?.app;
  const path = `${name}.yaml`;
  return [
    {
      path,
      content: manifests.objects
        .map(withoutSubstitution)
        .map(toYaml)
        .join('---\n'),
    },
    { path: `${name}.md`, content: renderNotes(manifests, path) },
  ];
}

/** Flux's `postBuild` would replace each `${…}` in a script or a page, even with a Secret's value. */
function withoutSubstitution(object: KubernetesObject): KubernetesObject {
  if (!JSON.stringify(object).includes('${')) return object;
  const annotations = {
    ...object.metadata.annotations,
    'kustomize.toolkit.fluxcd.io/substitute': 'disabled',
  };
  return { ...object, metadata: { ...object.metadata, annotations } };
}
