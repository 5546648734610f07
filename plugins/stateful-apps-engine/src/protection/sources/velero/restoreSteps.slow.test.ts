import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseAsideClaim } from '../../../common';
import { RestoredClaim, restoreSteps } from './restoreSteps';

const SCRATCH = 'shop-restore-b1b2b3';
const KEPT = 'data-db-0-replaced-va1a2a3';
const LOST: RestoredClaim = {
  name: 'data-db-0',
  method: 'files',
  pod: 'db-0',
  present: { uid: 'a1a2a3a4', pods: ['db-0'] },
};

/** Each object is a file. A request that matches `$REFUSED` fails, and every other change is logged. */
const STUBS = String.raw`
sleep() { :; }
velero() { echo "velero $*" >>log; }
kubectl() (
  n=; if [ "$1" = -n ]; then n=$2; shift 2; fi
  case "$*" in $REFUSED) exit 1;; get*|wait*) ;; *) echo "$*" >>log;; esac
  file=$2.$n.$3
  case "$*" in
    "get pods"*|"get podvolumebackups"*|"get datauploads"*|"get volumesnapshotcontents"*) cat "$(echo "$2" | cut -d, -f1)";;
    get*)
      if [ ! -e "$file" ]; then case "$*" in *--ignore-not-found*) exit 0;; *) exit 1;; esac; fi
      for last; do :; done
      case $last in jsonpath=*) jq -j "$(echo "$last" | sed 's|jsonpath=||; s|{|\\(|g; s|}| // "")|g; s|.*|"&"|')" "$file";; *) cat "$file";; esac;;
    "create configmap"*) printf %s "$4" | sed '1s/^[^{]*//' >rules;;
    "create -f"*) cat >new; mv new "$(jq -r '{PersistentVolumeClaim: "pvc", Namespace: "namespace", Pod: "pod"}[.kind] + ".\(.metadata.namespace // "").\(.metadata.name)"' new)";;
    "patch pv"*) jq ". * $5" "$file" >new; mv new "$file";;
    "delete pvc"*) rm "$file";;
  esac
)`;

let directory: string;
const put = (file: string, object: object): void =>
  writeFileSync(join(directory, file), JSON.stringify(object));
const text = (file: string): string =>
  existsSync(join(directory, file))
    ? readFileSync(join(directory, file), 'utf8')
    : '';
const read = (file: string) => JSON.parse(text(file));

function putClaim(namespace: string, volumeName: string, metadata: object) {
  const { name } = LOST;
  put(`pvc.${namespace}.${name}`, {
    kind: 'PersistentVolumeClaim',
    metadata: { name, creationTimestamp: '1970-01-01T00:01:00Z', ...metadata },
    spec: { volumeName, dataSource: { name: 'snapshot' } },
  });
  put(`pv..${volumeName}`, { spec: { claimRef: { namespace, name } } });
}

/** Runs one step, and returns its error output if it fails. */
function run(index: number, claims = [LOST], refused = 'nothing') {
  const backup = { name: "it's $(nightly)", uid: 'b1b2b3b4' };
  const { command } = restoreSteps(backup, 'shop', claims).steps.at(index)!;
  const { status, stderr } = spawnSync('sh', ['-c', `${STUBS}\n${command}`], {
    cwd: directory,
    env: { ...process.env, REFUSED: refused },
    encoding: 'utf8',
  });
  return status === 0 ? undefined : stderr;
}

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'restore-steps-'));
  const pod = (name: string) => ({
    metadata: { name },
    spec: {
      nodeName: `node-of-${name}`,
      volumes: [{ persistentVolumeClaim: { claimName: `data-${name}` } }],
    },
  });
  const copy = (name: string, volume: string, namespace = 'shop') => ({
    metadata: { annotations: { 'velero.io/pvc-name': `${volume}-${name}` } },
    spec: { pod: { namespace, name }, volume },
  });
  put('pods', { items: [pod('db-1'), pod('db-0')] });
  put('podvolumebackups', {
    items: [
      copy('db-0', 'data'),
      copy('db-0', 'logs'),
      copy('db-1', 'data'),
      copy('db-0', 'data', 'other'),
    ],
  });
  put('namespace..shop', {});
  putClaim('shop', 'newer', {
    uid: LOST.present!.uid,
    labels: { team: 'a', 'app.kubernetes.io/instance': 'db' },
  });
  putClaim(SCRATCH, 'restored', {
    labels: { app: 'db', 'velero.io/backup-name': 'nightly' },
    annotations: {
      'stateful-apps.io/filled': 'true',
      'pv.kubernetes.io/bind-completed': 'yes',
      'kubectl.kubernetes.io/last-applied-configuration': '{}',
      'meta.helm.sh/release-name': 'db',
    },
  });
});

afterEach(() => rmSync(directory, { recursive: true }));

describe('the step that restores', () => {
  it("admits only the lost PVC, and its pod with only Velero's container", () => {
    expect(run(0)).toBeUndefined();
    const [all, claim, pods, pod, ...others] =
      read('rules').resourceModifierRules;
    const merged = (rule: typeof all) =>
      JSON.parse(rule.mergePatches[0].patchData);
    expect(others).toEqual([]);
    expect(merged(all).metadata.name).toContain(' ');
    expect(claim.conditions.resourceNameRegex).toBe('^data-db-0$');
    expect(merged(claim)).toMatchObject({
      metadata: {
        annotations: { 'volume.kubernetes.io/selected-node': 'node-of-db-0' },
      },
      spec: { volumeName: null },
    });
    expect(merged(pods)).toMatchObject({
      metadata: { annotations: null },
      spec: { containers: [], serviceAccountName: null },
    });
    const added = (path: string) =>
      JSON.parse(pod.patches.find((it: typeof all) => it.path === path).value);
    expect(added('/spec/initContainers')).toEqual([]);
    expect(added('/spec/volumes')).toEqual([
      { name: 'data', persistentVolumeClaim: { claimName: 'data-db-0' } },
      { name: 'logs', downwardAPI: {} },
    ]);
    expect(text('log')).toMatch(
      /--from-backup it's \$\(nightly\) .*shop:shop-restore-b1b2b3 --resource-modifier-configmap .*pod-name in \(db-0\)/,
    );
    expect(text('log')).toContain('annotate pvc data-db-0');
  });

  it("chooses the node of a stopped replica's other volume", () => {
    const claim = (name: string) => ({
      metadata: {
        name,
        annotations: {
          'volume.kubernetes.io/selected-node': `node-of-${name}`,
        },
      },
    });
    put('pods', { items: [claim('logs-db-1'), claim('logs-db-0')] });
    expect(run(0)).toBeUndefined();
    expect(text('rules')).toContain('node-of-logs-db-0');
  });

  it('downloads only the lost PVC, and restores no pod', () => {
    const upload = (sourcePVC: string) => ({
      spec: {
        sourceNamespace: 'shop',
        sourcePVC,
        csiSnapshot: { volumeSnapshot: `of-${sourcePVC}` },
      },
    });
    put('datauploads', { items: [upload('data-db-0'), upload('data-db-1')] });
    expect(run(0, [{ ...LOST, method: 'mover' }])).toBeUndefined();
    expect(text('log')).toContain(
      '--include-resources persistentvolumeclaims --selector velero.io/volume-snapshot-name in (of-data-db-0)',
    );
  });

  it('leaves an existing namespace alone', () => {
    put(`namespace..${SCRATCH}`, {});
    expect(run(0)).toContain('exists');
    expect(text('log')).toBe('');
  });

  it.each([
    ['files', 'wait podvolumerestores*'],
    ['snapshot', '*=VolumeSnapshot*'],
  ] as const)('fails if Velero has not restored the %s', (method, proof) => {
    expect(run(0, [{ ...LOST, method }], proof)).toContain('was not restored');
    expect(text('log')).not.toContain('annotate');
  });
});

describe('the step that swaps', () => {
  function expectSwapped() {
    const owner = (volume: string) => read(`pv..${volume}`).spec.claimRef;
    expect(owner('newer')).toMatchObject({ namespace: 'shop', name: KEPT });
    expect(owner('restored').namespace).toBe('shop');
    expect(read(`pvc.shop.${KEPT}`).spec).toEqual({ volumeName: 'newer' });
    expect(read('pvc.shop.data-db-0').spec).toEqual({ volumeName: 'restored' });
  }

  it('keeps the replaced volume, and changes nothing when repeated', () => {
    expect(run(1)).toBeUndefined();
    expectSwapped();
    expect(parseAsideClaim(KEPT)?.claim).toBe(LOST.name);
    expect(read(`pvc.shop.${KEPT}`).metadata.labels).toEqual({
      team: 'a',
      'stateful-apps.io/data-lost-at': '60',
    });
    expect(text('log')).toContain('delete pod db-0 --');
    const before = text('log');
    expect(run(1)).toBeUndefined();
    expect(text('log').replace(before, '')).toBe('delete pods --all --now\n');
  });

  it.each(['create -f*', 'patch pv newer*'])(
    'deletes no PVC if "%s" fails, and can be repeated',
    request => {
      expect(run(1, [LOST], request)).toBeDefined();
      expect(text('log')).not.toContain('delete pvc');
      expect(run(1)).toBeUndefined();
      expectSwapped();
    },
  );

  it.each([
    ['is not restored', () => putClaim(SCRATCH, 'restored', {})],
    [
      'is not restored',
      () => rmSync(join(directory, `pvc.${SCRATCH}.data-db-0`)),
    ],
    ['has changed', () => putClaim('shop', 'newer', { uid: 'another' })],
  ])('changes nothing if the PVC %s', (message, prepare) => {
    prepare();
    expect(run(1)).toContain(message);
    expect(text('log')).toBe('');
  });

  it('creates a deleted namespace and its PVC', () => {
    for (const file of ['namespace..shop', 'pvc.shop.data-db-0'])
      rmSync(join(directory, file));
    const labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
    put(`namespace..${SCRATCH}`, { kind: 'Namespace', metadata: { labels } });
    expect(run(1, [{ name: LOST.name, method: 'files' }])).toBeUndefined();
    expect(read('namespace..shop').metadata.labels).toEqual(labels);
    expect(read('pvc.shop.data-db-0').metadata).toEqual({
      namespace: 'shop',
      name: LOST.name,
      labels: { app: 'db' },
      annotations: { 'meta.helm.sh/release-name': 'db' },
    });
  });
});

it('cleans up only its own namespace, and no snapshot', () => {
  const claims = [{ ...LOST, method: 'snapshot' as const }];
  const content = (namespace: string, deletionPolicy: string) => ({
    metadata: { name: `${namespace}-${deletionPolicy}` },
    spec: { deletionPolicy, volumeSnapshotRef: { namespace } },
  });
  put('volumesnapshotcontents', {
    items: [
      content(SCRATCH, 'Retain'),
      content(SCRATCH, 'Delete'),
      content('shop', 'Retain'),
    ],
  });
  expect(run(-1, claims)).toBeDefined();
  put(`configmap.velero.${SCRATCH}`, {});
  expect(run(-1, claims)).toBeUndefined();
  expect(text('log').trim().split('\n')).toEqual([
    `delete namespace ${SCRATCH} --ignore-not-found`,
    `delete volumesnapshotcontent ${SCRATCH}-Retain`,
    `delete configmap ${SCRATCH}`,
  ]);
});
