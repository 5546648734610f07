import type { Container, PodSpec, Volume } from 'kubernetes-types/core/v1';
import {
  readConsulFlags,
  startsOnlyAgent,
} from '../../kubernetes/detect/consul/flags';
import { readTemplateContainers } from '../../kubernetes/detect/readTemplateContainers';
import { versionInTag } from '../../members/consul/versionStep';
import { SCRATCH_DIR, temporarySpec } from './temporarySpec';

/** Consul quotes this invalid value when it reaches the point at which it is meant to stop. */
export const STOP = 'stateful-apps-stop';

const LOOPBACK = '127.0.0.1';

/** Consul sets up its log right after it has read its configuration, before it opens anything. */
const VALIDATE_FLAGS = [
  '-server',
  '-data-dir=/tmp/check',
  `-bind=${LOOPBACK}`,
  `-log-level=${STOP}`,
];

/**
 * `retry_join` cannot be overridden, because Consul merges lists. But Consul
 * parses its watches after it has opened all ports and before it joins, so an
 * invalid watch stops it in between. The other gossip key is a second barrier.
 */
function startFlags(image: string): string[] {
  const hasGrpcTls = !/^1\.(\d|1[0-3])\b/.test(versionInTag(image) ?? '');
  const assign = (value: string, ...keys: string[]) =>
    keys.map(key => `${key} = "${value}"`).join(' ');
  return [
    `watches = [{ type = "${STOP}" }]`,
    assign(
      LOOPBACK,
      'bind_addr',
      'client_addr',
      'advertise_addr',
      'advertise_addr_wan',
      'serf_lan',
      'serf_wan',
    ),
    `addresses { ${assign(
      LOOPBACK,
      'dns',
      'http',
      'https',
      'grpc',
      ...(hasGrpcTls ? ['grpc_tls'] : []),
    )} }`,
    `telemetry { ${assign(
      '',
      'dogstatsd_addr',
      'statsd_address',
      'statsite_address',
      'circonus_api_token',
      'circonus_submission_url',
    )} }`,
    `encrypt = "${'A'.repeat(43)}=" encrypt_verify_outgoing = true`,
    'server = true bootstrap = false bootstrap_expect = 0 data_dir = "/tmp/check"',
    'log_level = "error" log_json = false log_file = ""',
  ].map(it => `-hcl=${it}`);
}

const parse = (container: Container) =>
  readTemplateContainers({ spec: { containers: [container] } })[0];

/** The container's own command with further flags. `undefined` unless they are certain to reach the agent. */
function withFlags(
  server: Container,
  flags: string[],
): Pick<Container, 'command' | 'args'> | undefined {
  const { command, args = [] } = server;
  const all = [...(command ?? []), ...args];
  const script = `${all
    .at(-1)
    ?.trimEnd()
    .replace(/[\\;]$/, '')} ${flags.map(it => `'${it}'`).join(' ')}`;
  const list = command ? 'command' : 'args';
  const start = parse(server).wordPointers
    ? { command, args: [...args, ...flags] }
    : { [list]: [...all.slice(0, -1), script] };
  const parsed = parse({ name: server.name, ...start });
  const hasFlags = parsed.words.slice(-flags.length).join() === flags.join();
  return hasFlags && startsOnlyAgent(parsed) ? start : undefined;
}

/** Reads the files that the agent's flags name, without the script around it. */
function validation(server: Container): Pick<Container, 'command'> {
  const { flags } = readConsulFlags(parse(server)) ?? {};
  const given = ['config-dir', 'config-file', 'config-format', 'hcl'].flatMap(
    name =>
      (flags?.get(name) ?? [])
        .filter(it => !it.includes('$'))
        .map(it => `-${name}=${it}`),
  );
  return { command: ['consul', 'agent', ...given, ...VALIDATE_FLAGS] };
}

export function holdsConfig({
  configMap,
  secret,
  downwardAPI,
  projected,
}: Volume): boolean {
  return Boolean(
    configMap ??
    secret ??
    downwardAPI ??
    projected?.sources?.every(it => !it.serviceAccountToken),
  );
}

/**
 * A pod that starts an image with the servers' arguments, variables, ConfigMaps
 * and Secrets, and exits before it joins. All other volumes are empty, and it has
 * neither DNS nor a ServiceAccount token. The gateway builds it too, and allows no other.
 *
 * @internal
 */
export function configCheckSpec(
  template: PodSpec,
  { name, image = '' }: Pick<Container, 'name' | 'image'>,
): PodSpec | undefined {
  const server = template.containers.find(it => it.name === name);
  if (!server) return undefined;
  const { env, envFrom, workingDir, volumeMounts = [] } = server;
  const mounts = volumeMounts.some(it => /^\/tmp\/?$/.test(it.mountPath))
    ? volumeMounts
    : [...volumeMounts, { name: 'config-check', mountPath: '/tmp' }];
  return temporarySpec(template, {
    restartPolicy: 'Never',
    activeDeadlineSeconds: 600,
    dnsPolicy: 'None',
    dnsConfig: { nameservers: [LOOPBACK] },
    containers: [
      {
        name,
        image,
        ...(withFlags(server, startFlags(image)) ?? validation(server)),
        env,
        envFrom,
        workingDir,
        volumeMounts: mounts,
        terminationMessagePolicy: 'FallbackToLogsOnError',
      },
    ],
    volumes: [...new Set(mounts.map(it => it.name))].map(
      volume =>
        template.volumes?.find(it => it.name === volume && holdsConfig(it)) ?? {
          name: volume,
          emptyDir: SCRATCH_DIR,
        },
    ),
  });
}
