import { evictPod } from '../../controllers/evictPod';
import { isPodReady } from '../../machinery/isPodReady';
import { mergePatch } from '../../machinery/patch/mergePatch';
import { Command, ProcessContext } from '../../programs/Command';
import { finish } from '../../programs/finish';
import { KubeObject, ObjectStore, PodRuntime } from '../../types';
import { KubectlWords, readKubectlWords } from './readKubectlWords';

/** What `kubectl` works on. */
interface Cluster {
  store: ObjectStore;
  runtime: PodRuntime;
}

type Verb = (
  context: ProcessContext,
  cluster: Cluster,
  words: KubectlWords,
) => void;

const LOOK_EVERY_MS = 500;

const VERBS: Readonly<Record<string, Verb>> = {
  exec,
  create(context, cluster, words) {
    if (words.flags.has('raw')) {
      checkEviction(context, cluster, words);
      return;
    }
    const object = JSON.parse(Buffer.from(context.stdin).toString('utf8'));
    const kind = object.kind.toLowerCase();
    cluster.store.create(`${kind}s`, object);
    end(context, `${kind}/${object.metadata.name} created`);
  },
  get: (context, cluster, words) => askPod(context, cluster, words, 'GET'),
  replace: (context, cluster, words) => askPod(context, cluster, words, 'PUT'),
  patch(context, { store }, { namespace, operands: [kind, name], flags }) {
    const patch = JSON.parse(flags.get('patch') ?? flags.get('p') ?? '{}');
    store.update(`${kind}s`, namespace, name, draft => {
      Object.assign(draft, mergePatch(draft, patch));
    });
    end(context, `${kind}/${name} patched`);
  },
  delete(context, { store }, { namespace, operands: [kind, ...names], flags }) {
    const resource = kind === 'pvc' ? 'persistentvolumeclaims' : `${kind}s`;
    const grace = flags.get('grace-period');
    const options = grace ? { gracePeriodSeconds: Number(grace) } : {};
    const objects = names.map(name => store.get(resource, namespace, name)!);
    for (const { metadata } of objects) {
      store.delete(resource, namespace, metadata.name, options);
    }
    const isGone = ({ metadata: { name, uid } }: KubeObject) =>
      store.get(resource, namespace, name)?.metadata.uid !== uid;
    const done = `${kind} deleted`;
    if (flags.get('wait') === 'false') end(context, done);
    else waitFor(context, () => objects.every(isGone), done);
  },
  run(context, { store }, { namespace, operands: [name], flags, command }) {
    const image = flags.get('image');
    store.create('pods', {
      metadata: { name, namespace, labels: { run: name } },
      spec: {
        restartPolicy: flags.get('restart'),
        containers: [{ name, image, command }],
      },
    } as unknown as KubeObject);
    end(context, `pod/${name} created`);
  },
  wait(context, { store }, { namespace, operands: [target] }) {
    const [, name] = target.split('/');
    const isReady = () => {
      const pod = store.get('pods', namespace, name);
      return pod !== undefined && isPodReady(pod);
    };
    waitFor(context, isReady, `pod/${name} condition met`);
  },
  rollout(
    context,
    { store },
    { namespace, operands: [action, target], flags },
  ) {
    const [, name] = target.split('/');
    if (action === 'undo') {
      const revision = store
        .list('controllerrevisions', namespace)
        .find(
          each =>
            each.metadata.ownerReferences?.[0].name === name &&
            String(each.revision) === flags.get('to-revision'),
        );
      store.update('statefulsets', namespace, name, draft => {
        const { $patch: _, ...template } = revision!.data.spec.template;
        draft.spec.template = template;
      });
      end(context, `${target} rolled back`);
      return;
    }
    const isOut = () => {
      const { spec, status } = store.get('statefulsets', namespace, name)!;
      return (
        status.readyReplicas === spec.replicas &&
        status.updatedReplicas === spec.replicas
      );
    };
    waitFor(context, isOut, 'partitioned roll out complete');
  },
};

/**
 * `kubectl`, as far as the plans of repairs use it. It goes to the cluster
 * without HTTP in between, so that one clock decides when things happen.
 */
export function kubectl(cluster: Cluster): Command {
  return context => {
    const words = readKubectlWords(context.argv.slice(1));
    const verb = Object.hasOwn(VERBS, words.verb) && VERBS[words.verb];
    if (!verb) {
      return finish(context, 1, {
        stderr: `error: there is no "kubectl ${words.verb}" here\n`,
      });
    }
    context.clock.after(1, () => verb(context, cluster, words));
    return {};
  };
}

function exec(context: ProcessContext, cluster: Cluster, words: KubectlWords) {
  const { namespace, operands, flags, command } = words;
  const stdin = flags.has('i') ? context.stdin : undefined;
  const container = flags.get('c');
  cluster.runtime
    .exec(namespace, operands[0], { container, command, stdin })
    .then(
      ({ stdout, stderr, exitCode }) => {
        context.stdout(stdout);
        context.stderr(stderr);
        if (exitCode > 0) {
          context.stderr(`command terminated with exit code ${exitCode}\n`);
        }
        context.exit(exitCode);
      },
      error => fail(context, error),
    );
}

/** `create --raw` with the path of an eviction. Plans print it only as a dry run. */
function checkEviction(
  context: ProcessContext,
  { store }: Cluster,
  { flags }: KubectlWords,
) {
  const [, namespace, pod] =
    /^\/api\/v1\/namespaces\/([^/]+)\/pods\/([^/]+)\/eviction$/.exec(
      flags.get('raw') ?? '',
    ) ?? [];
  try {
    if (!pod) throw new Error('only evictions are created here');
    evictPod(store, namespace, pod, { dryRun: true });
    end(context, '{"kind":"Status","status":"Success","code":201}');
  } catch (error) {
    fail(context, error as Error);
  }
}

/** `--raw` with the path of a pod's port. */
function askPod(
  context: ProcessContext,
  { runtime }: Cluster,
  { flags }: KubectlWords,
  method: 'GET' | 'PUT',
) {
  const match =
    /^\/api\/v1\/namespaces\/([^/]+)\/pods\/(?:(https?):)?([^/:]+):(\d+)\/proxy(\/.*)$/.exec(
      flags.get('raw') ?? '',
    );
  if (!match) {
    fail(context, new Error('only pods are asked with --raw here'));
    return;
  }
  const [, namespace, scheme, pod, port, path] = match;
  const request = {
    method,
    scheme: scheme === 'https' ? ('https' as const) : ('http' as const),
    port: Number(port),
    path,
    headers: {},
    body: method === 'GET' ? new Uint8Array() : context.stdin,
  };
  runtime.proxy(namespace, pod, request).then(
    ({ status, body }) => {
      if (status < 400) {
        context.stdout(body);
        context.exit(0);
        return;
      }
      const why = Buffer.from(body).toString('utf8');
      fail(context, new Error(`the server answers ${status}: ${why}`));
    },
    error => fail(context, error),
  );
}

function waitFor(
  context: ProcessContext,
  isReached: () => boolean,
  done: string,
): void {
  if (isReached()) end(context, done);
  else {
    context.clock.after(LOOK_EVERY_MS, () => waitFor(context, isReached, done));
  }
}

function end(context: ProcessContext, line: string) {
  context.stdout(`${line}\n`);
  context.exit(0);
}

function fail(context: ProcessContext, error: Error) {
  context.stderr(`Error from server: ${error.message}\n`);
  context.exit(1);
}
