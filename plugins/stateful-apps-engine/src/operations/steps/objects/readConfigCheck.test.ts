import { configCheckSpec } from '../../../common';
import { readConfigCheck } from './readConfigCheck';

function specOf(start) {
  const volumeMounts = ['data', 'config', 'host', 'token'].map(name => ({
    name,
    mountPath: `/${name}`,
  }));
  return configCheckSpec(
    {
      hostNetwork: true,
      serviceAccountName: 'consul',
      initContainers: [{ name: 'init' }],
      containers: [
        {
          name: 'consul',
          image: 'hashicorp/consul:1.13',
          volumeMounts,
          lifecycle: { preStop: {} },
          ports: [{ hostPort: 8301 }],
          ...start,
        },
        { name: 'sidecar' },
      ],
      volumes: [
        { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
        { name: 'config', configMap: { name: 'consul' } },
        { name: 'host', hostPath: { path: '/' } },
        {
          name: 'token',
          projected: { sources: [{ serviceAccountToken: {} }] },
        },
      ],
    },
    { name: 'consul', image: 'hashicorp/consul:1.14' },
  );
}

const AGENT = 'consul agent -config-dir=/config';
const script = text => ({ command: ['/bin/sh', '-ec', text] });

it('has the configuration, and no way to the cluster or its data', () => {
  const spec = specOf({ args: ['agent'] });
  expect(spec.volumes.filter(it => !it.emptyDir)).toEqual([
    { name: 'config', configMap: { name: 'consul' } },
  ]);
  expect(spec).toMatchObject({
    dnsPolicy: 'None',
    automountServiceAccountToken: false,
  });
  expect(JSON.stringify(spec)).not.toMatch(
    /hostNetwork|hostPort|serviceAccountName|initContainers|sidecar|preStop/,
  );
});

it.each([
  { args: ['agent', '-advertise=$(POD_IP)'] },
  { command: AGENT.split(' ') },
  script(
    `cp a b\n[ -n "$IP" ] && sed -i "s|IP|$IP|" b\n\nexec docker-entrypoint.sh ${AGENT} \\\n`,
  ),
  { command: ['sh', '-c'], args: [AGENT] },
])('starts the agent of %j, and stops it before it joins', start => {
  const [{ command = [], args = [] }] = specOf(start).containers;
  expect([...command, ...args].join(' ')).toMatch(
    /agent [^\n]*watches.*bind_addr = "127.0.0.1"/,
  );
});

it.each([
  `curl peer; ${AGENT}`,
  `${AGENT} # server`,
  `${AGENT} &`,
  `${AGENT} | cat`,
  `${AGENT} -join=$(dig peer)`,
  `${AGENT} & ${AGENT}`,
  `wrapper ${AGENT}`,
])('only validates the files of %s', text => {
  const [{ command }] = specOf(script(text)).containers;
  expect(command.join(' ')).toMatch(
    /^consul agent -config-dir=\/config -server .*-log-level=\S+$/,
  );
});

it.each([
  [
    'Error starting agent: error="Unsupported watch type: stateful-apps-stop"',
    'started',
  ],
  ['==> Invalid log level: stateful-apps-stop. Valid log levels are', 'valid'],
  [
    'Error starting agent: error="listen tcp 127.0.0.1:8503: bind: address already in use"',
    'rejected',
  ],
  ['==> open /config/tls.crt: no such file or directory', 'rejected'],
  ['==> open /config-generated/a: no such file or directory', 'incomplete'],
  ['==> open /config/scratch.json: no such file or directory', 'incomplete'],
  ['==> read /host: is a directory', 'incomplete'],
  ['==> open /vault/secrets/tls.crt: no such file or directory', 'incomplete'],
])('reads %s', (output, outcome) => {
  expect(
    readConfigCheck(
      specOf(script(`wrapper ${AGENT}`)),
      `==> Starting Consul agent...\n${output}\n`,
      'scratch',
    ),
  ).toEqual({ outcome, output });
});

it('reports no success if it knows no file to validate', () => {
  expect(
    readConfigCheck(
      specOf({ command: ['/start.sh'] }),
      'Invalid log level: stateful-apps-stop',
    ).outcome,
  ).toBe('incomplete');
});

it('mounts no projected volume that has a token beside a ConfigMap', () => {
  const sources = [{ configMap: { name: 'ca' } }, { serviceAccountToken: {} }];
  const server = {
    name: 'consul',
    image: 'consul:1.14',
    args: ['agent'],
    volumeMounts: [{ name: 'mixed', mountPath: '/mixed' }],
  };
  const { volumes } = configCheckSpec(
    {
      containers: [server],
      volumes: [{ name: 'mixed', projected: { sources } }],
    },
    server,
  );
  expect(volumes).toContainEqual({
    name: 'mixed',
    emptyDir: { sizeLimit: '64Gi' },
  });
});
