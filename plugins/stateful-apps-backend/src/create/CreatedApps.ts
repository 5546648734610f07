import { AuthService, RootConfigService } from '@backstage/backend-plugin-api';
import { InputError } from '@backstage/errors';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  AppOptions,
  AppRef,
  KubernetesObject,
  ObjectChange,
  PreflightCheckName,
  RepairAction,
} from '@stateful-apps/backstage-plugin-common';
import {
  ChangeFacts,
  ConsulProbe,
  matchesNamespace,
  nameObject,
  replicasOf,
  setOf,
} from '@stateful-apps/backstage-plugin-common/internal';
import { CreateGateway, Gateway } from '@stateful-apps/backstage-plugin-node';
import {
  assessPreflight,
  diffObject,
  ExistingApp,
  minQuorumWarnings,
  missingPages,
  readOptions,
  resolveUpdate,
  whyNotApplied,
} from '@stateful-apps/engine/create';
import { readKubeObject } from '../gateway/kubeObject';
import { Clock, isoTime } from '../lib/clock';
import { probeCertificate } from '../probe/probeCertificate';
import { ProbeTarget } from '../probe/probeTargets';
import { AppStore } from '../status/AppStore';
import { FleetWatcher } from '../watch/types';
import { disallowedImages, matchesImage } from './allowedImages';
import { gatherPreflightFacts } from './preflight/gatherPreflightFacts';
import { brokenRules } from './preflight/prepareRequest';
import { readExistingApp } from './readExistingApp';
import { SecretProvisioner } from './secrets/SecretProvisioner';
import { readSecretValues } from './secrets/values';
import { CreateSettings, readAllowedImages } from './settings';
import { withProtection } from './write/objects';
import { writeObject } from './write/writeObject';

type Settings = Record<string, unknown>;

/** The plan's own prechecks and the caller's permissions replace these checks of the preflight. */
const SKIPPED_CHECKS: PreflightCheckName[] = ['change', 'entity'];

/** What operations read and write with the create credential. The caller authorizes and locks. */
export class CreatedApps {
  constructor(
    private readonly options: {
      createGateway: CreateGateway;
      gateway: Pick<Gateway, 'askMember'>;
      settings: CreateSettings;
      config: RootConfigService;
      fleet: Pick<FleetWatcher, 'clusters'>;
      store: Pick<AppStore, 'get'>;
      catalog: CatalogService;
      auth: AuthService;
      clock: Clock;
    },
  ) {}

  /** @throws InputError if creation is disabled here, or this plugin did not create the app. */
  async read(ref: AppRef): Promise<ExistingApp & { current: AppOptions }> {
    const { settings, createGateway } = this.options;
    if (
      !matchesNamespace(
        settings.clusters.get(ref.cluster)?.namespaces ?? [],
        ref.namespace,
      )
    ) {
      throw new InputError(
        `This operation uses the create credential. ${
          settings.off ??
          `Add namespace ${ref.namespace} to statefulApps.create.clusters.`
        }`,
      );
    }
    const app = await readExistingApp(createGateway, ref);
    const current = app && readOptions(app);
    if (app && current) return { ...app, current };
    throw new InputError(
      `StatefulSet ${ref.name} no longer has the labels or the container that this plugin created.`,
    );
  }

  /** Why `allowedImages` refuses an image, if it does. */
  whyNotAllowed(image: string): string | undefined {
    const allowed = readAllowedImages(this.options.config);
    if (!allowed || allowed.some(pattern => matchesImage(pattern, image)))
      return undefined;
    return `The image ${image} is not in statefulApps.create.allowedImages: ${allowed.join(', ') || 'the list is empty'}.`;
  }

  /** Runs the preflight and a dry run of changed settings. */
  async preview(ref: AppRef, changed: Settings): Promise<ChangeFacts> {
    const { settings, createGateway: gateway, fleet } = this.options;
    const app = await this.read(ref);
    const { current } = app;
    if (Object.keys(changed).length === 0) return { current };
    const { request, manifests, overwritten } = resolveUpdate(
      ref,
      app,
      changed,
      settings.defaultImages,
    );
    const facts = await gatherPreflightFacts(request, manifests, {
      ...this.options,
      gateway,
      watched: fleet.clusters().get(ref.cluster),
      readable: () => true,
      takesEdits: true,
    });
    const findings = [
      ...assessPreflight(facts).findings,
      ...brokenRules(request, app, {
        settings,
        watched: fleet.clusters().get(ref.cluster),
      }),
      ...disallowedImages(facts, settings.allowedImages),
    ]
      .filter(it => !SKIPPED_CHECKS.includes(it.check))
      // Only new replicas need storage, and the plan has its own precheck for them.
      .filter(
        it =>
          it.check !== 'storage' ||
          replicasOf(request.options) > replicasOf(current),
      )
      .map(it =>
        it.level === 'unknown' ||
        (it.check === 'storage' && it.level === 'refusal')
          ? { ...it, level: 'warning' }
          : it,
      );
    const sentences = (level: string) =>
      findings
        .filter(it => it.level === level)
        .map(it => `${it.sentence} ${it.next ?? ''}`.trim());
    const refusals = sentences('refusal');
    const changes: ObjectChange[] = [];
    let replacesPods = false;
    let template: unknown;
    for (const it of facts.objects) {
      const { object } = it;
      if (it.state === 'unknown')
        refusals.push(`Cannot read ${nameObject(object)}: ${it.message}`);
      else if (it.state === 'absent' && object.kind === 'Secret')
        refusals.push(
          `${nameObject(object)} does not exist, so a new pod could not start. Create it first.`,
        );
      else if (it.state === 'absent') {
        const wanted = manifests.objects.find(
          ({ metadata }) => metadata.name === object.name,
        );
        changes.push({
          object,
          change: 'created',
          diff: diffObject(undefined, wanted && withProtection(wanted)),
        });
      } else if (it.tried && 'after' in it.tried) {
        const diff = diffObject(it.found, it.tried.after);
        if (diff.length > 0) changes.push({ object, change: 'changed', diff });
        if (object.kind === 'StatefulSet')
          refusals.push(
            ...whyNotApplied(request.options, {
              ...app,
              set: it.tried.after as ExistingApp['set'],
            }),
          );
        template ??= templateOf(it.tried.after);
        replacesPods ||=
          diffObject(templateOf(it.found), templateOf(it.tried.after)).length >
          0;
      }
    }
    if (refusals.length > 0) return { current, refusal: refusals.join(' ') };
    return {
      current,
      warnings: [
        ...sentences('warning'),
        ...minQuorumWarnings(current, request),
      ],
      update: {
        wanted: request.options,
        replacesPods,
        changes,
        template,
        overwritten,
      },
    };
  }

  /** Writes changed settings, except for the number of replicas, which has its own step. */
  async apply(
    ref: AppRef,
    action: Extract<RepairAction, { type: 'apply-settings' }>,
    isRepeated: boolean,
  ): Promise<void> {
    const app = await this.read(ref);
    const { metadata, spec, status } = app.set;
    const isAsPlanned =
      metadata.uid === action.setUid &&
      (isRepeated || status?.updateRevision === action.from) &&
      (!action.replacesPods || spec?.updateStrategy?.type === 'OnDelete');
    if (!isAsPlanned)
      throw new Error(
        `StatefulSet ${ref.name} was changed after the approval.`,
      );
    const { manifests } = resolveUpdate(
      ref,
      app,
      action.settings,
      this.options.settings.defaultImages,
    );
    setOf(manifests).spec!.replicas = spec?.replicas;
    for (const object of manifests.objects) await this.#write(ref, object);
  }

  async addPages(ref: AppRef, replicas: number): Promise<void> {
    const app = await this.read(ref);
    for (const object of resolveUpdate(ref, app, {}).manifests.objects) {
      if (
        object.kind !== 'ConfigMap' ||
        object.metadata.name !== `${ref.name}-html`
      )
        continue;
      await this.#write(ref, {
        ...object,
        data: { ...app.pages, ...missingPages(app, replicas) },
      });
    }
  }

  /** @returns warnings about the CA. */
  async renewCertificate(
    ref: AppRef,
    app: ExistingApp,
    dryRun: boolean,
  ): Promise<string[]> {
    const { createGateway: gateway, clock } = this.options;
    const provisioner = new SecretProvisioner({
      gateway,
      crypto,
      clock,
      cluster: ref.cluster,
      app: ref.name,
      dryRun,
      running: true,
    });
    const warnings: string[] = [];
    for (const need of resolveUpdate(ref, app, {}).manifests.secrets) {
      if (need.purpose === 'certificate-authority')
        warnings.push(...(await provisioner.ensure(need)).notes);
      if (need.purpose === 'server-certificate')
        await provisioner.reissue(need);
    }
    return warnings;
  }

  /** The server certificate in the app's Secret, in PEM. */
  async storedCertificate(ref: AppRef): Promise<string> {
    const secret = await this.options.createGateway.getObject({
      ...ref,
      resource: 'secrets',
      name: `${ref.name}-tls`,
    });
    const read = readSecretValues('server-certificate', readKubeObject(secret));
    if ('values' in read) return read.values['tls.crt'];
    throw new Error(`Secret ${ref.name}-tls has no key ${read.missing}.`);
  }

  /** What a server presents in a TLS handshake now. The probes read that only every few minutes. */
  servedCertificate(
    target: ProbeTarget,
    signal: AbortSignal,
  ): Promise<ConsulProbe['certificate']> {
    const { gateway, clock } = this.options;
    return probeCertificate(
      gateway,
      target,
      { at: isoTime(clock) },
      undefined,
      signal,
    );
  }

  #write(
    { cluster, name: app }: AppRef,
    object: KubernetesObject,
  ): Promise<ObjectChange> {
    return writeObject({
      gateway: this.options.createGateway,
      cluster,
      app,
      object,
      dryRun: false,
      takesEdits: true,
    });
  }
}

function templateOf(object: unknown): unknown {
  return (object as ExistingApp['set']).spec?.template;
}
