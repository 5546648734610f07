import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { ANNOTATION_CREATED_BY } from '../../../plugins/stateful-apps-common/src/annotations';
import { KubernetesObject } from '../cluster/Kubectl';
import { commandsIn } from '../documented';
import { Run } from '../Run';
import { eventually } from '../settle';
import { Creation, CREATION_NAMESPACES } from './creations';

const KINDS =
  'statefulsets,services,serviceaccounts,roles,rolebindings,poddisruptionbudgets,configmaps';

/**
 * Following the notes beside the rendered manifests yields the same objects as
 * the action, and a running app.
 */
export async function renderedSame(
  run: Run,
  rendered: Creation,
): Promise<void> {
  const { namespace: applied, name } = rendered.ref;
  const title = `rendered manifests of ${name}`;
  const byHand = `${run.prefix}-${CREATION_NAMESPACES.render}`;
  await run.report.check(`${title}: the same objects`, async () => {
    const { files } = await run.scaffolder.dryRun(rendered);
    const texts = new Map(
      [...files].map(([path, text]) => [
        basename(path),
        text.replaceAll(applied, byHand),
      ]),
    );
    const secret = [...texts].find(([, text]) => /^kind: Secret$/m.test(text));
    if (secret) throw new Error(`A Secret is among them:\n${secret[1]}`);
    await follow(run, texts, texts.get(`${name}.md`) ?? '');
    const ours = await objectsIn(run, applied, name);
    const theirs = await objectsIn(run, byHand, name);
    const differences = [...new Set([...ours.keys(), ...theirs.keys()])].filter(
      key => ours.get(key) !== theirs.get(key)?.replaceAll(byHand, applied),
    );
    if (differences.length || !ours.size) {
      throw new Error(
        differences
          .map(key => `${key}\n  ${ours.get(key)}\n  ${theirs.get(key)}`)
          .join('\n'),
      );
    }
    return `${ours.size} objects, ${files.size} files`;
  });
  if (!('preset' in rendered.input)) return;
  await run.report.check(`${title}: three members, alive`, () =>
    eventually(120_000, async () => {
      const { stdout, stderr } = await run.kubectl.exec(byHand, `${name}-0`, [
        'consul',
        'members',
      ]);
      const alive = stdout.match(/\balive\s+server\b/g) ?? [];
      if (alive.length !== 3) throw new Error(`${stdout}${stderr}`);
    }),
  );
}

/** Runs the commands of the notes, beside the files. */
async function follow(
  run: Run,
  files: Map<string, string>,
  notes: string,
): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'rendered-'));
  try {
    for (const [name, text] of files) await writeFile(join(folder, name), text);
    const commands = commandsIn(notes);
    await run.kubectl.script(`cd '${folder}'\n${commands}`, 180_000);
  } finally {
    await rm(folder, { recursive: true });
  }
}

/** The objects' client-written fields, by kind and name. */
async function objectsIn(
  run: Run,
  namespace: string,
  app: string,
): Promise<Map<string, string>> {
  const objects = await run.kubectl.get([
    '--namespace',
    namespace,
    KINDS,
    '--selector',
    `app.kubernetes.io/instance=${app}`,
  ]);
  return new Map(
    objects.map(object => [
      `${object.kind}/${object.metadata.name}`,
      JSON.stringify(decided(object)),
    ]),
  );
}

function decided({ metadata, ...object }: KubernetesObject): object {
  const { clusterIP, clusterIPs, ...spec } = object.spec ?? {};
  // kubectl and the backend add annotations that are in no manifest.
  for (const claim of spec.volumeClaimTemplates ?? [])
    claim.metadata.annotations = Object.fromEntries(
      Object.entries(claim.metadata.annotations ?? {}).filter(
        ([key]) => !key.endsWith('/created-with'),
      ),
    );
  const {
    [LAST_APPLIED]: _applied,
    [ANNOTATION_CREATED_BY]: _creator,
    'argocd.argoproj.io/sync-options': _sync,
    'argocd.argoproj.io/compare-options': _compare,
    ...annotations
  } = metadata.annotations ?? {};
  return {
    labels: metadata.labels,
    annotations,
    headless: clusterIP === 'None',
    spec,
    rules: object.rules,
    roleRef: object.roleRef,
    subjects: object.subjects,
    data: object.data,
  };
}

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
