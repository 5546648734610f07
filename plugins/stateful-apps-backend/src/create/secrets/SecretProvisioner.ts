import { X509Certificate } from '@peculiar/x509';
import {
  diffObject,
  nameObject,
  ObjectChange,
  reloadCommand,
  SecretNeed,
} from '@stateful-apps/backstage-plugin-common';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../../lib/clock';
import { checkAuthority } from '../certificates/authority';
import { CertificatePair } from '../certificates/keys';
import { renewalReason } from '../certificates/serverCertificate';
import { WriteProblem } from '../write/errors';
import {
  createOnly,
  gatewayRef,
  KubeObject,
  readKubeObject,
} from '../write/objects';
import { requireManaged } from '../write/preconditions';
import { secretObject, secretRef } from './objects';
import {
  generateSecretValues,
  readSecretValues,
  redactSecretValues,
  SecretValues,
} from './values';

interface Kept {
  change: ObjectChange;
  notes: string[];
}

interface Standing {
  object: KubeObject;
  values: SecretValues;
}

/**
 * Sees to it that the Secrets of one app stand, in their order. One that stands
 * is kept as it is; only the servers' certificate is renewed, by the authority
 * that there is.
 *
 * Two requests, perhaps in two replicas of this backend, may find that a
 * Secret is missing and both make one. Both apply it as the same field
 * manager, hence the later one would silently win, and pods that have started
 * meanwhile would hold other keys than those that start later. So keys, tokens
 * and authorities are written as immutable Secrets: the API server takes the
 * first and refuses the second, and whoever came second goes on with what
 * stands. The servers' certificate is not immutable, as it is renewed; of it
 * any will do, as all are signed by the one authority that stands.
 */
export class SecretProvisioner {
  readonly #gateway: CreateGateway;
  readonly #crypto: Crypto;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #cluster: string;
  readonly #app: string;
  readonly #dryRun: boolean;
  readonly #running: boolean;
  readonly #authorities = new Map<string, CertificatePair>();

  constructor(options: {
    gateway: CreateGateway;
    crypto: Crypto;
    clock: Pick<Clock, 'now'>;
    cluster: string;
    app: string;
    dryRun: boolean;
    /** Whether pods of the app may run, and use its Secrets. */
    running: boolean;
  }) {
    this.#gateway = options.gateway;
    this.#crypto = options.crypto;
    this.#clock = options.clock;
    this.#cluster = options.cluster;
    this.#app = options.app;
    this.#dryRun = options.dryRun;
    this.#running = options.running;
  }

  /**
   * Sees to one Secret. That of an authority comes before those of its
   * certificates.
   *
   * @throws WriteProblem, or GatewayError without any value in its words.
   */
  async ensure(need: SecretNeed): Promise<Kept> {
    const standing = await this.#read(need);
    return standing ? this.#renew(need, standing) : this.#create(need);
  }

  async #create(need: SecretNeed): Promise<Kept> {
    this.#requireUnused(need);
    const values = await this.#newValues(need);
    try {
      return await this.#apply(need, values, undefined);
    } catch (error) {
      const standing = isRefused(error) && (await this.#read(need));
      if (!standing) throw error;
      return this.#renew(need, standing);
    }
  }

  async #renew(need: SecretNeed, standing: Standing): Promise<Kept> {
    if (need.purpose === 'certificate-authority') {
      return this.#useAuthority(need, standing);
    }
    const reason =
      need.purpose === 'server-certificate'
        ? await this.#renewalReason(need, standing)
        : undefined;
    if (!reason) {
      return {
        ...unchanged(need),
        notes: describeExpiry(need, standing.values),
      };
    }
    const values = await this.#newValues(need);
    const { change, notes } = await this.#apply(need, values, standing.object);
    const reload = reloadCommand({
      namespace: need.namespace,
      name: this.#app,
    });
    const note = `The server certificate is renewed because ${reason}. Wait two minutes for it to reach the pods, then reload Consul. Do not restart the servers, because that could cost the quorum. Run: ${reload}`;
    return { change, notes: [note, ...notes] };
  }

  #renewalReason(
    need: SecretNeed & { purpose: 'server-certificate' },
    { values }: Standing,
  ): Promise<string | undefined> {
    const authority = this.#authorities.get(need.authority)!.certificate;
    return renewalReason({
      certificate: values['tls.crt'],
      authority,
      names: need,
      crypto: this.#crypto,
      now: this.#clock.now(),
    }).catch(cause => {
      throw this.#unusable(need, `tls.crt cannot be read: ${cause.message}`);
    });
  }

  #useAuthority(need: SecretNeed, { values }: Standing): Kept {
    const now = this.#clock.now();
    const { problem, warning } = checkAuthority(values['tls.crt'], now);
    if (problem) throw this.#unusable(need, problem);
    this.#remember(need, values);
    const name = nameObject(secretRef(need));
    return {
      ...unchanged(need),
      notes: warning ? [`The CA in ${name} ${warning}`] : [],
    };
  }

  #newValues(need: SecretNeed): Promise<SecretValues> {
    const made = (authority?: CertificatePair) =>
      generateSecretValues({
        need,
        authority,
        crypto: this.#crypto,
        now: this.#clock.now(),
      });
    if (need.purpose !== 'server-certificate') return made();
    return made(this.#authorities.get(need.authority)).catch(cause => {
      const authority = { ...need, name: need.authority };
      throw this.#unusable(authority, `it cannot sign: ${cause.message}`);
    });
  }

  async #apply(
    need: SecretNeed,
    values: SecretValues,
    before: KubeObject | undefined,
  ): Promise<Kept> {
    const built = secretObject(need, values);
    const secret = before
      ? { ...built, metadata: { ...built.metadata, uid: before.metadata.uid } }
      : createOnly(built);
    const ref = gatewayRef(this.#cluster, secretRef(need));
    const after = await this.#gateway
      .applyObject(ref, secret, { dryRun: this.#dryRun })
      .catch(error => {
        throw hideValues(error, values);
      });
    if (need.purpose === 'certificate-authority') this.#remember(need, values);
    const change = before ? 'changed' : 'created';
    const diff = diffObject(before, after);
    return {
      change: { object: secretRef(need), change, diff },
      notes: this.#dryRun ? [] : describeExpiry(need, values),
    };
  }

  async #read(need: SecretNeed): Promise<Standing | undefined> {
    const ref = secretRef(need);
    const raw = await this.#gateway.getObject(gatewayRef(this.#cluster, ref));
    if (raw === undefined) return undefined;
    const object = readKubeObject(raw);
    requireManaged(ref, object, this.#app);
    const read = readSecretValues(need.purpose, object);
    if ('missing' in read) {
      throw this.#unusable(need, `it has no key ${read.missing}`);
    }
    return { object, values: read.values };
  }

  /** A certificate may be made anew at any time by the authority that stands; all else that is in use may not. */
  #requireUnused(need: SecretNeed): void {
    if (!this.#running || need.purpose === 'server-certificate') return;
    throw new WriteProblem(
      secretRef(need),
      `${nameObject(
        secretRef(need),
      )} is missing, but running pods may still use its contents. With a new Secret, they could not communicate with pods that start later.`,
      `Restore the Secret from a copy. If you have none, ${beginAnew(need)}.`,
    );
  }

  #remember(need: SecretNeed, values: SecretValues): void {
    this.#authorities.set(need.name, {
      certificate: values['tls.crt'],
      privateKey: values['tls.key'],
    });
  }

  #unusable(need: SecretNeed, what: string): WriteProblem {
    return new WriteProblem(
      secretRef(need),
      `${nameObject(secretRef(need))} cannot be used: ${what}.`,
      `Restore its contents. If they are lost, ${beginAnew(need)}.`,
    );
  }
}

function unchanged(need: SecretNeed): Kept {
  return {
    change: { object: secretRef(need), change: 'unchanged', diff: [] },
    notes: [],
  };
}

/** What the API server answers whoever comes second. */
function isRefused(error: unknown): boolean {
  return (
    error instanceof GatewayError &&
    (error.reason === 'invalid' || error.reason === 'conflict')
  );
}

function hideValues(error: unknown, values: SecretValues): unknown {
  if (!(error instanceof GatewayError)) return error;
  // Without its cause, whose words may have them, too.
  return new GatewayError(
    error.reason,
    redactSecretValues(error.message, values),
    {
      status: error.status,
      retryAfterMs: error.retryAfterMs,
    },
  );
}

/** Nobody else is told before servers refuse each other. */
function describeExpiry(
  { purpose }: SecretNeed,
  values: SecretValues,
): string[] {
  if (purpose !== 'server-certificate') return [];
  const end = new X509Certificate(values['tls.crt']).notAfter.toISOString();
  return [
    `The server certificate expires at ${end}. To renew it, create the app again with the same input during its last 30 days.`,
  ];
}

/** How to go on where nobody has what was in a Secret. */
function beginAnew({ purpose }: SecretNeed): string {
  return purpose === 'gossip-key'
    ? 'save a snapshot, delete the app with its Secrets and PVCs (the volumes store the old key), and create it again'
    : 'delete the app and this Secret, keep its PVCs, and create the app again';
}
