// Stands in for kubectl. The cluster is the list of objects in `CLUSTER_FILE`,
// and every call that changes it is appended to `CLUSTER_FILE.log`.
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';

const file = process.env.CLUSTER_FILE;
const args = process.argv.slice(2);
const [verb, kinds, ...names] = args.filter(arg => !arg.startsWith('-'));
const option = name =>
  args.find(arg => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
const input = option('filename') ? JSON.parse(readFileSync(0)).items : [];
const objects = JSON.parse(readFileSync(file));
const keyOf = ({ kind, metadata }) =>
  `${kind} ${metadata.namespace} ${metadata.name}`;
const isGiven = object => input.some(it => keyOf(it) === keyOf(object));

function allows({ user, resourceAttributes: wanted }) {
  const resource = [wanted.resource, wanted.subresource]
    .filter(Boolean)
    .join('/');
  return objects.some(
    ({ subjects, roleRef, metadata }) =>
      subjects?.some(
        it => user === `system:serviceaccount:${it.namespace}:${it.name}`,
      ) &&
      (metadata.namespace ?? wanted.namespace) === wanted.namespace &&
      objects
        .find(
          it => it.kind === roleRef.kind && it.metadata.name === roleRef.name,
        )
        ?.rules.some(
          rule =>
            rule.verbs.includes(wanted.verb) &&
            rule.apiGroups.includes(wanted.group) &&
            rule.resources.includes(resource),
        ),
  );
}

function withToken(object) {
  if (object.kind !== 'Secret') return object;
  const { namespace, annotations } = object.metadata;
  const account = annotations['kubernetes.io/service-account.name'];
  return { ...object, data: { token: btoa(`canary:${namespace}:${account}`) } };
}

function matches({ kind, metadata }) {
  const [label, value] = option('selector')?.split('=') ?? [];
  return (
    kinds.split(',').includes(`${kind.toLowerCase()}s`) &&
    (names.length === 0 || names.includes(metadata.name)) &&
    (!label || metadata.labels?.[label] === value)
  );
}

if (verb === 'config') {
  const server = `https://${option('context')}.example.com`;
  const config = {
    'current-context': 'prod',
    contexts: ['prod', 'lab'].map(name => ({ name })),
    clusters: [{ cluster: { server, 'certificate-authority-data': 'Q0E=' } }],
  };
  console.log(JSON.stringify(config));
} else if (verb === 'get') {
  console.log(
    JSON.stringify({ items: objects.filter(kinds ? matches : isGiven) }),
  );
} else if (verb === 'create') {
  for (const { spec } of input) {
    const username = spec.token?.replace('canary', 'system:serviceaccount');
    console.log(username ?? allows(spec));
  }
} else {
  appendFileSync(`${file}.log`, `${verb}\n`);
  const added = verb === 'apply' ? input.map(withToken) : [];
  writeFileSync(
    file,
    JSON.stringify([...objects.filter(it => !isGiven(it)), ...added]),
  );
}
