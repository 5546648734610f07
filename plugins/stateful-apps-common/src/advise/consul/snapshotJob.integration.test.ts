import { execFileSync } from 'node:child_process';
import {
  mkdtempSync,
  readdirSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'yaml';
import { loadFixture } from '../../__fixtures__';
import { buildApp } from '../../create/buildApp';
import { parseConsulInput } from '../../create/input/parse';
import { annotatedBy } from '../../lib/__testUtils__/annotatedBy';
import { AppInputs } from '../../model';
import { AppObjects } from '../__testUtils__/AppObjects';
import { advise } from '../advise';

const inputs = loadFixture('consul-quorum-lost');

function adviceIn(from: AppInputs) {
  return advise(from).items.find(({ reason }) => reason === 'NoBackup');
}

function podIn(from: AppInputs) {
  const [claim, job] = parse(adviceIn(from)!.patch!.yaml).items;
  const { spec } = job.spec.jobTemplate.spec.template;
  expect(spec.volumes[0].persistentVolumeClaim.claimName).toBe(
    claim.metadata.name,
  );
  return spec;
}

describe('the CronJob that saves snapshots of Consul', () => {
  let folder: string;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'snapshots-'));
  });

  afterEach(() => rmSync(folder, { recursive: true }));

  /** Runs the job's script with this stub for `consul`. */
  function run(consul: string) {
    const [{ image, command }] = podIn(inputs).containers;
    expect(image).toBe('hashicorp/consul:1.22');
    const [shell, flag, script] = command;
    const all = `consul() { ${consul}; }\n${script}`;
    execFileSync(shell, [flag, all], { cwd: folder, stdio: 'ignore' });
  }

  it('saves a snapshot from the first server that responds, and keeps the last seven', () => {
    for (let day = 1; day <= 9; day += 1) {
      const file = join(folder, `${day}.snap`);
      writeFileSync(file, '');
      utimesSync(file, day, day);
    }
    run(`case "$*" in *=http://consul-1.consul:8500*) ;; *) return 1 ;; esac
      while [ $# -gt 1 ]; do shift; done
      : > "$1"`);
    expect(readdirSync(folder).sort()).toEqual([
      expect.stringMatching(/^\d{8}T\d{6}Z\.snap$/),
      ...[4, 5, 6, 7, 8, 9].map(day => `${day}.snap`),
    ]);
  });

  it('fails if no server returns a snapshot', () => {
    expect(() => run('return 1')).toThrow();
  });

  it('uses the CA and token Secrets of an app that the plugin created', () => {
    const place = { cluster: 'one', namespace: 'course', name: 'consul' };
    const { objects, secrets } = buildApp(
      parseConsulInput({ ...place, tls: true, acls: true }),
    );
    const nameOf = (purpose: string) =>
      secrets.find(secret => secret.purpose === purpose)!.name;
    const { containers, volumes } = podIn({
      ...new AppObjects(objects).inputs(),
      pods: inputs.pods,
    });
    const [{ command, env, volumeMounts }] = containers;
    expect(command[2]).toContain(
      '-http-addr=https://$server.consul:8501 -ca-file=/tls/ca.crt',
    );
    expect(volumeMounts[1]).toEqual({ name: 'tls', mountPath: '/tls' });
    expect(volumes[1].secret.secretName).toBe(nameOf('server-certificate'));
    expect(env[0].valueFrom.secretKeyRef).toMatchObject({
      name: nameOf('bootstrap-token'),
      key: 'token',
    });
  });

  it('is replaced by manual commands if the CA is unknown', () => {
    const { patch, commands } = adviceIn(
      loadFixture('consul-client-certificate'),
    )!;
    expect(patch).toBeUndefined();
    expect(commands![0]).toMatch(/exec tls-0 .* consul snapshot save/);
  });

  it('is recommended until the first snapshot exists', () => {
    const typed = adviceIn(inputs)!.commands!.join('\n');
    const type = (isSaved: boolean) => {
      const kubectl = `kubectl() { echo "$3"; [ "$3" != wait ] || ${isSaved}; }`;
      const script = `${kubectl}\n${typed}\n:`;
      return execFileSync('sh', ['-c', script]).toString();
    };
    expect(type(true)).toBe('apply\ncreate\nwait\nannotate\n');
    expect(type(false)).toBe('apply\ncreate\nwait\n');
  });

  it('is recommended until the StatefulSet names a backup tool', () => {
    const { commands } = adviceIn(inputs)!;
    expect(commands![0]).toMatch(/apply -f advice\.yaml$/);
    const annotations = annotatedBy(commands!.at(-1)!);
    const statefulSet = { ...inputs.statefulSet, annotations };
    expect(adviceIn({ ...inputs, statefulSet })).toBeUndefined();
  });
});
