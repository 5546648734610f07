import { cleanText } from '../../../lib/text';
import {
  ArgumentFacts,
  ConsulCommandAccess,
  ConsulTraits,
} from '../../../model';
import { baseName, TemplateContainer } from '../templateContainer';
import { ConsulConfig, hasToken } from './config';
import { startsOnlyAgent } from './flags';
import { aclInHcl, hclFlag, readHcl } from './hcl';
import { leaderDependentRequest, readinessTraits } from './probes';

const VALUE_LENGTH = 256;

/** The namespace that go-discover's k8s provider searches by default. */
const DEFAULT_NAMESPACE = 'default';

/** Each value of a flag, with the argument that holds it. */
function flagWords(
  { words, wordPointers }: TemplateContainer,
  name: string,
): Array<{ value: string; argument?: ArgumentFacts }> {
  return words.flatMap((word, index) => {
    const given = /^--?([\w-]+)(?:=([^]*))?$/.exec(word);
    if (given?.[1] !== name) return [];
    const at = given[2] === undefined ? index + 1 : index;
    const value = given[2] ?? words[at];
    if (value === undefined) return [];
    const original = words[at];
    const path = wordPointers?.[at];
    const isIntact = cleanText(original, VALUE_LENGTH) === original;
    return [
      {
        value,
        ...(path && isIntact && { argument: { path, value: original } }),
      },
    ];
  });
}

function joins(
  container: TemplateContainer,
  config: ConsulConfig,
): ConsulTraits['joins'] {
  const all: ReturnType<typeof flagWords> = [
    ...flagWords(container, 'retry-join'),
    ...(config.retryJoin ?? []).map(value => ({ value })),
  ];
  return all.flatMap(({ value, argument }) => {
    if (!/(?:^|\s)provider=["']?k8s\b/.test(value)) return [];
    const namespace = /(?:^|\s)namespace=(?:"([^"]*)"|'([^']*)'|(\S*))/.exec(
      value,
    );
    const name =
      namespace?.[1] || namespace?.[2] || namespace?.[3] || DEFAULT_NAMESPACE;
    if (name.includes('$')) return [];
    return [
      {
        namespace: cleanText(name, VALUE_LENGTH),
        ...(argument && { argument }),
      },
    ];
  });
}

/**
 * Whether env or its own arguments give a command a token and an HTTPS address.
 * Only the scheme is read from env values.
 */
function accessOf(
  container: TemplateContainer,
  words: readonly string[],
): ConsulCommandAccess {
  const { env, envIsOpen } = container;
  const otherwise = envIsOpen ? 'unknown' : 'no';
  const token =
    hasToken(container) ||
    words.some(word =>
      /^(?:--?token(?:-file)?\b|CONSUL_HTTP_TOKEN)/.test(word),
    );
  const address =
    words.find(word => /^(?:--?http-addr=|CONSUL_HTTP_ADDR=)/.test(word)) ??
    env.get('CONSUL_HTTP_ADDR');
  const given = env.has('CONSUL_HTTP_ADDR') || address !== undefined;
  const isHttps =
    given && (address === undefined || /(?:^|=)https:/.test(address));
  return {
    token: token ? 'yes' : otherwise,
    httpsAddress: isHttps ? 'yes' : otherwise,
  };
}

function leaves(words: readonly string[]): boolean {
  return words.some(
    (word, index) =>
      baseName(word) === 'consul' && words[index + 1] === 'leave',
  );
}

function appendTo({
  words,
  wordPointers,
}: TemplateContainer): ConsulTraits['append'] {
  const last = wordPointers?.[words.length - 1];
  if (!last) return undefined;
  return last.startsWith('args/') ? 'args' : 'command';
}

/** The tokens that HashiCorp's Helm chart passes to the agent, in a variable or in a file from Vault. */
function chartTokens({ env, words }: TemplateContainer): Partial<ConsulTraits> {
  const isReplicated =
    env.has('ACL_REPLICATION_TOKEN') ||
    words.some(word => baseName(word) === 'replication-token-config.hcl');
  return {
    ...(env.has('ACL_BOOTSTRAP_TOKEN') && { hasBootstrapToken: true }),
    ...(isReplicated && { hasReplicationToken: true }),
  };
}

/**
 * The facts that Consul recommendations are based on: the agent's arguments,
 * hooks and probes.
 */
export function consulTraits(options: {
  container: TemplateContainer;
  containers: readonly TemplateContainer[];
  flags: ReadonlyMap<string, readonly string[]>;
  config: ConsulConfig;
  unread: string[];
}): ConsulTraits {
  const { container, containers, flags, config, unread } = options;
  const hcl = readHcl(flags.get('hcl') ?? []);
  const acl =
    aclInHcl(hcl) ?? config.acl ?? (unread.length > 0 ? undefined : false);
  const quorum = hcl.get('autopilot.min_quorum') ?? '';
  const minQuorum = /^\d{1,4}$/.test(quorum)
    ? Number(quorum)
    : config.minQuorum;
  const append = appendTo(container);
  const expect = flagWords(container, 'bootstrap-expect').at(-1)?.argument;
  const { readinessProbe, preStop } = container;
  const readyBy = readinessProbe && leaderDependentRequest(readinessProbe);
  const snapshotAgent = containers.find(({ words }) =>
    words.some((word, i) => word === 'snapshot' && words[i + 1] === 'agent'),
  );
  return {
    unread,
    container: container.index,
    ...(append && { append }),
    ...(acl !== undefined && { acl }),
    ...chartTokens(container),
    ...(minQuorum !== undefined && { minQuorum }),
    leavesOnTerminate:
      hclFlag(hcl, 'leave_on_terminate') ?? config.leaveOnTerminate === true,
    env: accessOf(container, []),
    ...(leaves(preStop) && { preStop: accessOf(container, preStop) }),
    ...(expect && { bootstrapExpect: expect }),
    joins: joins(container, config),
    leaderProbes: containers.flatMap(({ name, killingProbes }) =>
      killingProbes.flatMap(each => {
        const asks = leaderDependentRequest(each);
        return asks ? [{ container: name, probe: each.probe, asks }] : [];
      }),
    ),
    ...(readyBy && { readyBy }),
    ...readinessTraits(container),
    ...(!startsOnlyAgent(container) && { hasOpaqueStart: true }),
    ...(snapshotAgent && { snapshotAgent: snapshotAgent.name }),
  };
}
