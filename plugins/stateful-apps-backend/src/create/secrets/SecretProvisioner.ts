import {
  ObjectChange,
  SecretNeed,
} from '@stateful-apps/backstage-plugin-common';
import {
  nameObject,
  reloadCommand,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { diffObject } from '@stateful-apps/engine/create';
import { KubeObject, readKubeObject } from '../../gateway/kubeObject';
import { Clock } from '../../lib/clock';
import { loadX509 } from '../../lib/lazyLibraries';
import { checkAuthority } from '../certificates/authority';
import { CertificatePair } from '../certificates/keys';
import { renewalReason } from '../certificates/serverCertificate';
import { WriteProblem } from '../write/errors';
import { createOnly, gatewayRef } from '../write/objects';
import { requireManaged } from '../write/preconditions';
import { replacing, secretObject, secretRef } from './objects';
import {
  generateSecretValues,
  readSecretValues,
  redactSecretValues,
  SecretValues,
} from './values';

interface SecretResult {
  change: ObjectChange;
  notes: string[];
}

interface ExistingSecret {
  object: KubeObject;
  values: SecretValues;
}

/**
 * Ensures that the Secrets of one app exist. An existing Secret is kept; only
 * the server certificate is renewed, by the existing CA.
 *
 * Two requests, possibly in different backend replicas, can both find a Secret
 * missing. Both apply it as the same field manager, so the later one would win
 * silently, and pods that started in between would hold other keys. Keys,
 * tokens and CAs are therefore immutable Secrets: the API server refuses the
 * second write, and that request continues with the existing Secret. The server
 * certificate is mutable so that it can be renewed. Either version works,
 * because the same CA signed both.
 */
export class SecretProvisioner {
  readonly #authorities = new Map<string, CertificatePair>();

  constructor(
    private readonly options: {
      gateway: CreateGateway;
      crypto: Crypto;
      clock: Pick<Clock, 'now'>;
      cluster: string;
      app: string;
      dryRun: boolean;
      /** Whether pods of the app may be running and using its Secrets. */
      running: boolean;
    },
  ) {}

  /**
   * Call it for a CA before the certificates that the CA signs.
   *
   * @throws WriteProblem, or GatewayError with all secret values redacted.
   */
  async ensure(need: SecretNeed): Promise<SecretResult> {
    const existing = await this.#read(need);
    return existing ? this.#renew(need, existing) : this.#create(need);
  }

  /** Reissues a server certificate, whenever it expires. Call `ensure` for its CA first. */
  async reissue(need: SecretNeed): Promise<SecretResult> {
    const existing = await this.#read(need);
    return this.#apply(need, await this.#newValues(need), existing?.object);
  }

  async #create(need: SecretNeed): Promise<SecretResult> {
    this.#requireUnused(need);
    const values = await this.#newValues(need);
    try {
      return await this.#apply(need, values, undefined);
    } catch (error) {
      const existing = isRefused(error) && (await this.#read(need));
      if (!existing) throw error;
      return this.#renew(need, existing);
    }
  }

  async #renew(
    need: SecretNeed,
    existing: ExistingSecret,
  ): Promise<SecretResult> {
    if (need.purpose === 'certificate-authority') {
      return this.#useAuthority(need, existing);
    }
    const reason =
      need.purpose === 'server-certificate'
        ? await this.#renewalReason(need, existing)
        : undefined;
    if (!reason) {
      return {
        ...unchanged(need),
        notes: describeExpiry(need, existing.values, this.#authorities),
      };
    }
    const values = await this.#newValues(need);
    const { change, notes } = await this.#apply(need, values, existing.object);
    const reload = reloadCommand({
      namespace: need.namespace,
      name: this.options.app,
    });
    const note = `The server certificate is renewed because ${reason}. Wait two minutes for it to reach the pods, then reload Consul. Do not restart the servers, because that could cost the quorum. Run: ${reload}`;
    return { change, notes: [note, ...notes] };
  }

  #renewalReason(
    need: SecretNeed & { purpose: 'server-certificate' },
    { values }: ExistingSecret,
  ): Promise<string | undefined> {
    const authority = this.#authorities.get(need.authority)!.certificate;
    return renewalReason({
      certificate: values['tls.crt'],
      authority,
      names: need,
      crypto: this.options.crypto,
      now: this.options.clock.now(),
    }).catch(cause => {
      throw this.#unusable(need, `tls.crt cannot be read: ${cause.message}`);
    });
  }

  #useAuthority(need: SecretNeed, { values }: ExistingSecret): SecretResult {
    const now = this.options.clock.now();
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
    const generate = (authority?: CertificatePair) =>
      generateSecretValues({
        need,
        authority,
        crypto: this.options.crypto,
        now: this.options.clock.now(),
      });
    if (need.purpose !== 'server-certificate') return generate();
    return generate(this.#authorities.get(need.authority)).catch(cause => {
      const authority = { ...need, name: need.authority };
      throw this.#unusable(authority, `it cannot sign: ${cause.message}`);
    });
  }

  async #apply(
    need: SecretNeed,
    values: SecretValues,
    before: KubeObject | undefined,
  ): Promise<SecretResult> {
    const { cluster, gateway, dryRun } = this.options;
    const built = secretObject(need, values);
    const secret = before ? replacing(before, built) : createOnly(built);
    const ref = gatewayRef(cluster, secretRef(need));
    const after = await gateway
      .applyObject(ref, secret, { dryRun })
      .catch(error => {
        throw hideValues(error, values);
      });
    if (need.purpose === 'certificate-authority') this.#remember(need, values);
    const change = before ? 'changed' : 'created';
    const diff = diffObject(before, after);
    return {
      change: { object: secretRef(need), change, diff },
      notes: dryRun ? [] : describeExpiry(need, values, this.#authorities),
    };
  }

  async #read(need: SecretNeed): Promise<ExistingSecret | undefined> {
    const { gateway, cluster, app } = this.options;
    const ref = secretRef(need);
    const raw = await gateway.getObject(gatewayRef(cluster, ref));
    if (raw === undefined) return undefined;
    const object = readKubeObject(raw);
    requireManaged(ref, object, app);
    const read = readSecretValues(need.purpose, object);
    if ('missing' in read) {
      throw this.#unusable(need, `it has no key ${read.missing}`);
    }
    return { object, values: read.values };
  }

  /**
   * Only the server certificate can be regenerated safely while pods may be
   * using the old value.
   */
  #requireUnused(need: SecretNeed): void {
    if (!this.options.running || need.purpose === 'server-certificate') return;
    throw new WriteProblem(
      secretRef(need),
      `${nameObject(secretRef(need))} is missing, but running pods may still use its contents. With a new Secret, they could not communicate with pods that start later.`,
      `Restore the Secret from a copy. If you have none, ${recreateHint(need)}.`,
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
      `Restore its contents. If they are lost, ${recreateHint(need)}.`,
    );
  }
}

function unchanged(need: SecretNeed): SecretResult {
  return {
    change: { object: secretRef(need), change: 'unchanged', diff: [] },
    notes: [],
  };
}

/** How the API server refuses the second of two concurrent creations. */
function isRefused(error: unknown): boolean {
  return (
    error instanceof GatewayError &&
    (error.reason === 'invalid' || error.reason === 'conflict')
  );
}

function hideValues(error: unknown, values: SecretValues): unknown {
  if (!(error instanceof GatewayError)) return error;
  // The cause is dropped, because its message can contain the values too.
  return new GatewayError(
    error.reason,
    redactSecretValues(error.message, values),
    {
      status: error.status,
      retryAfterMs: error.retryAfterMs,
    },
  );
}

/** Reminds of a server certificate that expires before its CA, which has its own warning. */
function describeExpiry(
  need: SecretNeed,
  values: SecretValues,
  authorities: ReadonlyMap<string, { certificate: string }>,
): string[] {
  if (need.purpose !== 'server-certificate') return [];
  const { X509Certificate } = loadX509();
  const { notAfter } = new X509Certificate(values['tls.crt']);
  const { certificate } = authorities.get(need.authority)!;
  if (notAfter >= new X509Certificate(certificate).notAfter) return [];
  const end = notAfter.toISOString();
  return [
    `The server certificate expires at ${end}. Renew it before then with Renew the certificate on the app's tab.`,
  ];
}

/** How to recover if the contents of a Secret are lost. */
function recreateHint({ purpose }: SecretNeed): string {
  return purpose === 'gossip-key'
    ? 'save a snapshot, delete the app with its Secrets and PVCs (the volumes store the old key), and create it again; that destroys all data, so restore the snapshot afterwards'
    : 'delete the app and this Secret, keep its PVCs, and create the app again; without PVCs that destroys all data, so save a snapshot first';
}
