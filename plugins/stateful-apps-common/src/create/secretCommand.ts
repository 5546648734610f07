import { NOT_PRUNED } from '../kubernetes/argoCd';
import { shellCommand } from '../lib/shell';
import { SecretNeed } from './manifests';

const NEW_KEY =
  'openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes';

/** The lifetime of the CA and of the server certificate, which nothing renews. */
const DAYS = 3650;

type Need<P extends SecretNeed['purpose']> = Extract<
  SecretNeed,
  { purpose: P }
>;

function gossipKey() {
  return {
    first: 'key=$(openssl rand -base64 32)',
    from: ['--from-literal=gossip.json="{\\"encrypt\\": \\"$key\\"}"'],
  };
}

function subject(commonName: string): string {
  return shellCommand`-subj ${`/CN=${commonName}`}`;
}

function authority({ commonName }: Need<'certificate-authority'>) {
  return {
    first: `${NEW_KEY} -x509 -days ${DAYS} ${subject(commonName)} -addext 'keyUsage=critical,keyCertSign,cRLSign' -keyout ca.key -out ca.crt`,
    from: ['--from-file=tls.crt=ca.crt', '--from-file=tls.key=ca.key'],
  };
}

function certificate(need: Need<'server-certificate'>) {
  const names = [
    ...need.dnsNames.map(name => `DNS:${name}`),
    ...need.ipAddresses.map(address => `IP:${address}`),
  ].join(',');
  const altNames = shellCommand`-addext ${`subjectAltName=${names}`}`;
  return {
    first: `${NEW_KEY} ${subject(need.commonName)} -addext 'keyUsage=critical,digitalSignature' -addext 'extendedKeyUsage=serverAuth,clientAuth' ${altNames} -keyout tls.key | openssl x509 -req -CA ca.crt -CAkey ca.key -CAcreateserial -days ${DAYS} -copy_extensions copy -out tls.crt`,
    from: ['--from-file=ca.crt', '--from-file=tls.crt', '--from-file=tls.key'],
  };
}

/** Consul requires tokens in UUID format. */
function token() {
  const digits = '[0-9a-f]';
  const parts = [8, 4, 4, 4].map(length => `(${digits}{${length}})`).join('');
  return {
    first: `hex=$(openssl rand -hex 16) && token=$(echo "$hex" | sed -E 's/${parts}/\\1-\\2-\\3-\\4-/')`,
    from: [
      '--from-literal=token="$token"',
      '--from-literal=acl.json="{\\"acl\\": {\\"tokens\\": {\\"initial_management\\": \\"$token\\", \\"agent\\": \\"$token\\"}}}"',
    ],
  };
}

function contentOf(need: SecretNeed): { first: string; from: string[] } {
  switch (need.purpose) {
    case 'gossip-key':
      return gossipKey();
    case 'certificate-authority':
      return authority(need);
    case 'server-certificate':
      return certificate(need);
    default:
      return token();
  }
}

/**
 * The shell command that creates and labels a Secret, unless it already exists.
 */
export function secretCommand(need: SecretNeed): string {
  const { first, from } = contentOf(need);
  const kubectl = shellCommand`kubectl -n ${need.namespace}`;
  const secret = shellCommand`${need.name}`;
  const mark = (verb: string, marks: Record<string, string>) =>
    shellCommand`  | kubectl ${verb} --local -f - -o yaml ${Object.entries(marks).map(([key, value]) => `${key}=${value}`)} \\`;
  const lines = [
    `${kubectl} get secret ${secret} 2>/dev/null || {`,
    `  ${first} &&`,
    `  ${kubectl} create secret generic ${secret} --dry-run=client -o yaml \\`,
    ...from.map(each => `    ${each} \\`),
    mark('label', need.labels),
    mark('annotate', { ...need.annotations, ...NOT_PRUNED }),
    // Immutable, as the backend writes them, so a concurrent run cannot replace
    // a key in use.
    ...(need.purpose === 'server-certificate'
      ? []
      : [
          `  | kubectl patch --local -f - -o yaml --type=merge -p '{"immutable": true}' \\`,
        ]),
    `  | ${kubectl} apply --server-side --field-manager=stateful-apps -f -`,
    '}',
  ];
  return lines.join('\n');
}
