import { AuditorService } from '@backstage/backend-plugin-api';
import { ClusterDirectory } from '../clusters/ClusterDirectory';
import { WriteUse } from '../clusters/readWriteSettings';
import { ApiServerClient } from '../upstream/ApiServerClient';
import { MemberClient } from '../upstream/MemberClient';
import { AppSecrets } from '../upstream/consul/AppSecrets';
import { MemberTunnels } from '../upstream/tunnel/MemberTunnels';

/** What every route needs. */
export interface GatewayContext {
  directory: ClusterDirectory;
  client: ApiServerClient;
  tunnels: MemberTunnels;
  appSecrets: AppSecrets;
  members: MemberClient;
  auditor: AuditorService;
  /** For each use that is disabled, the reason and the fix. */
  off: Partial<Record<WriteUse, string>>;
  /** Aborted when the backend shuts down. */
  shutdown: AbortSignal;
}
