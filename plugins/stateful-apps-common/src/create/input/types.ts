import { ConsulOptions, PersistenceOptions } from '../../model';
import { ClaimInput } from './ClaimInput';
import { CreateInput } from './CreateInput';

/**
 * Input of `stateful-apps:consul:create`. What is left out is as the preset
 * has it.
 *
 * @public
 */
export interface ConsulInput
  extends CreateInput,
    Partial<
      Pick<
        ConsulOptions,
        | 'preset'
        | 'servers'
        | 'image'
        | 'gossipEncryption'
        | 'tls'
        | 'acls'
        | 'readinessProbe'
        | 'podManagementPolicy'
        | 'publishNotReadyAddresses'
        | 'minQuorum'
        | 'backupSchedule'
      >
    > {
  persistence?: Exclude<PersistenceOptions, { type: 'claim' }> | ClaimInput;
  antiAffinity?: {
    type: ConsulOptions['antiAffinity']['type'];
    topologyKey?: string;
  };
  leave?: { enabled: boolean; gracePeriodSeconds?: number };
}
