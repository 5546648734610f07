import { AppView } from '@stateful-apps/backstage-plugin-common';
import { readFile, writeFile } from 'node:fs/promises';
import { NARROW_CLUSTER } from '../backend/settings';
import { documentedCommands } from '../documented';
import { Run } from '../Run';
import { eventually } from '../settle';
import { mustNotTell } from './created';
import { Creation } from './creations';

const PAGE = 'consul-access.md';
const WITHIN_MS = 120_000;

/**
 * Consul with TLS, gossip encryption and ACLs gets a full status with a read
 * token, and an accurate explanation without one.
 */
export async function consulReadToken(
  run: Run,
  { ref }: Creation,
): Promise<void> {
  const { report, kubectl } = run;
  const access = run.access(ref);
  /** Runs the commands of a documentation section, with this app's names. */
  const follow = async (
    heading: string,
    names: Record<string, string> = {},
  ) => {
    let script = await documentedCommands(run.checkout, PAGE, heading);
    const all = {
      'registry-ca.crt': access.caFile,
      registry: ref.name,
      ...names,
    };
    for (const [documented, own] of Object.entries(all)) {
      script = script.replaceAll(documented, own);
    }
    return kubectl.script(
      script.replaceAll('-n course', `-n ${ref.namespace}`),
    );
  };
  const tokenIn = (output: string) => {
    const token = /^SecretID:\s+(\S+)$/m.exec(output)?.[1];
    if (!token) throw new Error(`No SecretID in:\n${output}`);
    return token;
  };
  const consul = (...command: string[]) =>
    kubectl.run([
      ...['--namespace', ref.namespace, 'exec', `${ref.name}-0`, '--'],
      ...['consul', ...command],
    ]);
  /** Waits until the app has this state and a matching status message. */
  const told = (
    name: string,
    state: AppView['verdict']['state'],
    words: RegExp,
    cluster = ref.cluster,
  ) =>
    report.check(`read token: ${name}`, () =>
      eventually(WITHIN_MS, async () => {
        const { verdict } = await run.api.app({ ...ref, cluster });
        if (verdict.state !== state || !words.test(verdict.sentence)) {
          throw new Error(`${verdict.state}: ${verdict.sentence}`);
        }
        return verdict.sentence;
      }),
    );

  await told(
    'without one the right that is missing is named',
    'unknown',
    /Consul requires a token with operator:read/,
    NARROW_CLUSTER,
  );
  await kubectl.run([
    ...['--namespace', ref.namespace, 'delete', 'rolebinding'],
    `${run.prefix}-probe-connect`,
  ]);
  let good = '';
  await report.check(
    'read token: the documented commands make it',
    async () => {
      good = tokenIn(await follow('Create a read token'));
      await follow('Get the CA certificate');
      await writeFile(access.tokenFile, good);
    },
  );
  await told(
    'without the right to connect',
    'unknown',
    /cannot (create|get) pods\/portforward/,
  );
  await run.allowConnecting(ref.namespace);
  await told(
    'a whole verdict',
    'healthy',
    /Can tolerate 1 more server failure/,
  );
  await report.check('read token: all that the servers know', () =>
    eventually(WITHIN_MS, async () => {
      const { identities } = await run.api.app(ref);
      for (const { name, member } of identities) {
        const isWhole =
          member?.voter &&
          member.nodeId &&
          member.lastIndex &&
          member.seenAliveBy?.length === 3;
        if (!isWhole) throw new Error(`${name}: ${JSON.stringify(member)}`);
      }
      return `${identities.length} voters that see each other`;
    }),
  );

  await writeFile(access.tokenFile, '00000000-0000-4000-8000-000000000000');
  await told('a wrong one', 'unknown', /does not recognize the token/);

  await consul(
    'acl',
    'policy',
    'create',
    '-name=weak',
    '-rules=agent_prefix "" { policy = "read" }',
  );
  const weak = await consul('acl', 'token', 'create', '-policy-name=weak');
  await writeFile(access.tokenFile, tokenIn(weak));
  await told('one that may too little', 'unknown', /lacks operator:read/);

  const passing = await consul(
    'acl',
    'token',
    'create',
    '-policy-name=stateful-apps-read',
  );
  await writeFile(access.tokenFile, tokenIn(passing));
  await told(
    'another one, without a restart',
    'healthy',
    /Can tolerate 1 more server failure/,
  );
  const accessor = /^AccessorID:\s+(\S+)$/m.exec(passing)?.[1];
  await consul('acl', 'token', 'delete', `-id=${accessor}`);
  await told('one that is revoked', 'unknown', /does not recognize the token/);

  await writeFile(access.tokenFile, good);
  const authority = await readFile(access.caFile, 'utf8');
  const [stranger] = await kubectl.get([
    '--namespace',
    'kube-system',
    'configmap/kube-root-ca.crt',
  ]);
  await writeFile(access.caFile, stranger.data['ca.crt']);
  await told('another authority', 'unknown', /not signed by a trusted CA/);
  await writeFile(access.caFile, authority);
  await told('all as it was', 'healthy', /Can tolerate 1 more server failure/);

  await report.check('read token: in no log and no answer', async () =>
    mustNotTell(run, [good], JSON.stringify(await run.api.app(ref))),
  );
}
