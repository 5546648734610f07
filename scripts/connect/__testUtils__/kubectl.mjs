// Stands in for kubectl. The cluster is the list of objects in `CLUSTER_FILE`,
// and every call that changes it is appended to `CLUSTER_FILE.log`.
import { randomUUID } from 'node:crypto';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';

const file = process.env.CLUSTER_FILE;
const args = process.argv.slice(2);
const [verb, kinds, ...names] = args.filter(arg => !arg.startsWith('-'));
const option = name =>
  args.find(arg => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
const input = option('filename') ? JSON.parse(readFileSync(0)).items : [];
let objects = JSON.parse(readFileSync(file));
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

/** Like Kubernetes, derives a token only from the Secret's name and the ServiceAccount. */
function store(object) {
  const { name, namespace, annotations } = object.metadata;
  const stored = {
    ...object,
    metadata: { ...object.metadata, uid: randomUUID() },
  };
  objects = [...objects.filter(it => keyOf(it) !== keyOf(object)), stored];
  if (object.kind !== 'Secret') return;
  const account = annotations['kubernetes.io/service-account.name'];
  const { uid } = objects.find(
    it => it.kind === 'ServiceAccount' && it.metadata.name === account,
  ).metadata;
  const claims = JSON.stringify({
    sub: `system:serviceaccount:${namespace}:${account}`,
    'kubernetes.io/serviceaccount/secret.name': name,
    'kubernetes.io/serviceaccount/service-account.uid': uid,
  });
  stored.data = { token: btoa(`canary.${btoa(claims)}.signature`) };
}

function matches({ kind, metadata }) {
  const [label, value] = option('selector')?.split('=') ?? [];
  return (
    kinds.split(/[,.]/).includes(`${kind.toLowerCase()}s`) &&
    (names.length === 0 || names.includes(metadata.name)) &&
    (!label || metadata.labels?.[label] === value)
  );
}

if (verb === 'config') {
  const contexts = option('context') ? [option('context')] : ['prod', 'lab'];
  const config = {
    'current-context': 'prod',
    contexts: contexts.map(name => ({ name, context: { cluster: name } })),
    clusters: contexts.map(name => ({
      name,
      cluster: {
        server: `https://${name}.example.com`,
        'certificate-authority-data': 'Q0E=',
      },
    })),
  };
  console.log(JSON.stringify(config));
} else if (option('raw')) {
  const [{ user }] = JSON.parse(readFileSync(option('kubeconfig'))).users;
  if (process.env.PROXY_REFUSES_TOKENS || !user.token) {
    console.error('error: You must be logged in to the server (Unauthorized)');
    process.exitCode = 1;
  }
} else if (verb === 'get') {
  console.log(
    JSON.stringify({ items: objects.filter(kinds ? matches : isGiven) }),
  );
} else if (verb === 'create') {
  for (const { spec } of input) {
    const username =
      spec.token && JSON.parse(atob(spec.token.split('.')[1])).sub;
    console.log(username ?? allows(spec));
  }
} else {
  appendFileSync(`${file}.log`, `${verb}\n`);
  if (verb === 'apply') input.forEach(store);
  else objects = objects.filter(it => !isGiven(it));
  writeFileSync(file, JSON.stringify(objects));
}
