import { FeatureContext } from '../core/FeatureContext';
import { DeletedApps } from '../deletedApps/DeletedApps';
import { KnownApps } from '../deletedApps/KnownApps';
import { AppCreationService } from './AppCreationService';
import { AuditedAppCreationService } from './AuditedAppCreationService';
import { AuthorizedAppCreationService } from './AuthorizedAppCreationService';
import { CreateAdmission } from './CreateAdmission';
import { DefaultAppCreationService } from './DefaultAppCreationService';
import { findLeftoverOwnership } from './findObjects';
import { LastSettings } from './LastSettings';
import { RecordedAppCreationService } from './RecordedAppCreationService';
import { RunningOperations } from './RunningOperations';
import { CreateSettings } from './settings';
import { RolloutRepairs } from './write/rollout';

/** The service audits, authorizes and then records each call. */
export function createCreationService(
  options: FeatureContext & {
    settings: CreateSettings;
    repairer: RolloutRepairs;
    operations: RunningOperations;
    deleted: DeletedApps;
    known: KnownApps;
  },
): AppCreationService {
  const gateway = options.createGateway;
  const inner = new DefaultAppCreationService({
    ...options,
    gateway,
    crypto,
    lastSettings: new LastSettings(options.knex, options.known),
  });
  const authorized = new AuthorizedAppCreationService({
    ...options,
    admission: new CreateAdmission(options),
    ownershipOfLeft: ref => findLeftoverOwnership(gateway, ref),
    inner: new RecordedAppCreationService({ ...options, inner }),
  });
  return new AuditedAppCreationService({ ...options, inner: authorized });
}
