import { Kubectl } from './Kubectl';
import { manifest, readRbac, without } from './manifest';

/** The only ServiceAccount tokens that the backend gets. */
export interface Accounts {
  read: string;
  /** Like `read`, but without access to one resource. */
  narrow: string;
  probe: string;
  /**
   * Like `probe`, but limited to a few namespaces and without kubelet access.
   */
  narrowProbe: string;
  /** Like `narrowProbe`, but bound to a Secret. */
  boundProbe: string;
  /** Creates and deletes apps. */
  create: string;
  /** Repairs apps. */
  repair: string;
  /** Takes backups. */
  backup: string;
  /**
   * Deletes the Secret to which `boundProbe` is bound, which invalidates the
   * token.
   */
  endBoundProbe(): Promise<void>;
  /** Grants the probe ServiceAccount its permissions in one namespace. */
  allowProbing(namespace: string): Promise<void>;
  /**
   * Grants or revokes the narrow probe ServiceAccount's permissions in one
   * namespace.
   */
  allowNarrowProbing(namespace: string): Promise<void>;
  forbidNarrowProbing(namespace: string): Promise<void>;
  /** Allows the probe ServiceAccount to connect to pod ports. */
  allowConnecting(namespace: string): Promise<void>;
  /**
   * Grants the ServiceAccount that creates apps its permissions in one
   * namespace.
   */
  allowCreating(namespace: string): Promise<void>;
  /** Grants the repair ServiceAccount its permissions in one namespace. */
  allowRepairing(namespace: string): Promise<void>;
  /** Grants the backup ServiceAccount its permissions in one namespace. */
  allowBackingUp(namespace: string): Promise<void>;
}

/** Applies the manifests of `docs/rbac` under names of this run. */
export async function createAccounts(
  kubectl: Kubectl,
  checkout: string,
  prefix: string,
  forbidden: string,
  repairRole = 'repair.yaml',
): Promise<Accounts> {
  const namespace = `${prefix}-accounts`;
  const names = (account: string) => ({
    'namespace: backstage': `namespace: ${namespace}`,
    'stateful-apps-read': `${prefix}-${account}`,
    'stateful-apps-probe': `${prefix}-${account}`,
    'stateful-apps-create': `${prefix}-${account}`,
    'stateful-apps-backup': `${prefix}-${account}`,
    'stateful-apps-repair': `${prefix}-${account}`,
  });
  const narrow = await readRbac(checkout, 'read.yaml', names('narrow'));
  const probe = await readRbac(checkout, 'probe.yaml', names('probe'));
  const narrowProbe = await readRbac(
    checkout,
    'probe.yaml',
    names('narrow-probe'),
  );
  await kubectl.run(['create', 'namespace', namespace]);
  await kubectl.apply(
    manifest([
      ...(await readRbac(checkout, 'read.yaml', names('read'))),
      ...without(narrow, forbidden),
      ...(await readRbac(checkout, 'create.yaml', names('create'))),
      ...(await readRbac(checkout, repairRole, names('repair'))),
      ...(await readRbac(checkout, 'backup.yaml', names('backup'))),
      ...(await readRbac(checkout, 'usage.yaml', names('probe'))),
    ]),
  );
  const inNamespace = (...args: string[]) =>
    kubectl.run(['--namespace', namespace, 'create', ...args]);
  await inNamespace('serviceaccount', `${prefix}-probe`);
  await inNamespace('serviceaccount', `${prefix}-narrow-probe`);
  const secret = `${prefix}-bound-probe`;
  await inNamespace('secret', 'generic', secret);
  const token = async (account: string, ...flags: string[]) => {
    const name = `${prefix}-${account}`;
    const made = await inNamespace('token', name, '--duration=6h', ...flags);
    return made.trim();
  };
  const bind = async (
    account: 'create' | 'repair' | 'backup',
    target: string,
  ) => {
    await kubectl.run([
      '--namespace',
      target,
      'create',
      'rolebinding',
      `${prefix}-${account}`,
      `--clusterrole=${prefix}-${account}`,
      `--serviceaccount=${namespace}:${prefix}-${account}`,
    ]);
  };
  return {
    read: await token('read'),
    narrow: await token('narrow'),
    probe: await token('probe'),
    narrowProbe: await token('narrow-probe'),
    boundProbe: await token(
      'narrow-probe',
      '--bound-object-kind=Secret',
      `--bound-object-name=${secret}`,
    ),
    create: await token('create'),
    repair: await token('repair'),
    backup: await token('backup'),
    endBoundProbe: async () => {
      await kubectl.run(['--namespace', namespace, 'delete', 'secret', secret]);
    },
    allowProbing: target => kubectl.apply(manifest(probe), target),
    allowNarrowProbing: target => kubectl.apply(manifest(narrowProbe), target),
    forbidNarrowProbing: async target => {
      const binding = ['rolebinding', `${prefix}-narrow-probe`];
      await kubectl.run(['--namespace', target, 'delete', ...binding]);
    },
    allowConnecting: async target => {
      await kubectl.run([
        '--namespace',
        target,
        'create',
        'rolebinding',
        `${prefix}-probe-connect`,
        `--role=${prefix}-probe-connect`,
        `--serviceaccount=${namespace}:${prefix}-probe`,
      ]);
    },
    allowCreating: target => bind('create', target),
    allowRepairing: target => bind('repair', target),
    allowBackingUp: target => bind('backup', target),
  };
}

/** Lets the repair ServiceAccount change PersistentVolumes. */
export async function allowChangingVolumes(run: {
  kubectl: Kubectl;
  checkout: string;
  prefix: string;
}): Promise<void> {
  const role = await readRbac(run.checkout, 'volumes.yaml', {
    'namespace: backstage': `namespace: ${run.prefix}-accounts`,
    'stateful-apps-repair': `${run.prefix}-repair`,
  });
  // Server-side, because concurrent stories may each create the role.
  await run.kubectl.run(['apply', '--server-side', '-f', '-'], {
    input: manifest(role),
  });
}
