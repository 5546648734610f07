import {
  ConflictError,
  InputError,
  ServiceUnavailableError,
} from '@backstage/errors';
import {
  ANNOTATION_MACHINES_OFF,
  AppRef,
  ConfirmedHosts,
  HostConfirmation,
  UnconfirmedHost,
} from '@stateful-apps/backstage-plugin-common';
import {
  GatewayError,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import {
  addHostConfirmations,
  NO_ROOM_TO_CONFIRM,
} from '@stateful-apps/engine/operations';
import { callerOf } from '../../auth/callers';
import { AppLookup } from '../../status/AppLookup';
import { ObjectMeta } from '../actions/objects';
import { RepairCall, RepairService } from '../RepairService';

/** The StatefulSet's status changes often during an outage, and each change is a conflict. */
const ATTEMPTS = 5;

/** Records an administrator's confirmation that hosts are off, in the annotation that the plan's command sets. */
export class HostConfirmer {
  constructor(
    private readonly options: {
      apps: AppLookup;
      repairer: Pick<RepairService, 'plan'>;
      repairGateway: Pick<RepairGateway, 'getObject' | 'patchObject'>;
    },
  ) {}

  /** @throws ConflictError if the plan no longer lists one of the hosts with this outage. */
  async confirm(
    ref: AppRef,
    confirmation: HostConfirmation,
    call: RepairCall,
  ): Promise<ConfirmedHosts> {
    const { uid } = this.options.apps.record(ref).statefulSet;
    const hosts = await this.#listedHosts(ref, confirmation, call);
    await this.#annotate(ref, uid, hosts, callerOf(call.credentials));
    return { hosts };
  }

  async #listedHosts(
    ref: AppRef,
    { request, hosts, names }: HostConfirmation,
    call: RepairCall,
  ): Promise<UnconfirmedHost[]> {
    const { guards } = await this.options.repairer.plan(ref, request, call);
    const listed = guards.flatMap(it => it.hosts ?? []);
    return [...new Set(hosts)].map(id => {
      const host = listed.find(it => it.id === id);
      if (!host) {
        throw new ConflictError(
          `The plan does not list the host ${id}. Its node has changed, or it is confirmed already. Review the plan again. Nothing was changed.`,
        );
      }
      if (!names.includes(host.node)) {
        throw new InputError(
          `To confirm that ${host.node} is off, give its name in names. Nothing was changed.`,
        );
      }
      return host;
    });
  }

  async #annotate(
    ref: AppRef,
    uid: string,
    hosts: readonly UnconfirmedHost[],
    who: string,
  ): Promise<void> {
    const { repairGateway: gateway } = this.options;
    const target = { ...ref, resource: 'statefulsets' as const };
    for (let attempt = 1; attempt <= ATTEMPTS; attempt += 1) {
      try {
        const found = await gateway.getObject(target);
        const { metadata } = (found ?? {}) as { metadata?: ObjectMeta };
        if (metadata?.uid !== uid) break;
        const value = addHostConfirmations(
          this.options.apps.inputsOf(ref),
          metadata.annotations?.[ANNOTATION_MACHINES_OFF],
          hosts.map(({ id }) => id),
          who,
        );
        if (!value) throw new ConflictError(NO_ROOM_TO_CONFIRM);
        await gateway.patchObject(target, {
          metadata: {
            resourceVersion: metadata.resourceVersion,
            annotations: { [ANNOTATION_MACHINES_OFF]: value },
          },
        });
        return;
      } catch (error) {
        if (!(error instanceof GatewayError)) throw error;
        if (error.reason === 'conflict') continue;
        throw new ServiceUnavailableError(
          `The annotation of StatefulSet ${ref.name} may not have been written: ${error.message} If the plan still lists the hosts, try again or run its command.`,
        );
      }
    }
    throw new ConflictError(
      `StatefulSet ${ref.name} changed meanwhile. Review the plan again. Nothing was changed.`,
    );
  }
}
