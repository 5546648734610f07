import { AuditorService } from '@backstage/backend-plugin-api';
import { ClusterDirectory } from '../config/ClusterDirectory';
import { WriteUse } from '../config/writeSettings';
import { ApiServerClient } from '../apiServer/ApiServerClient';
import { MemberClient } from '../consul/MemberClient';
import { AppSecrets } from '../consul/AppSecrets';
import { MemberTunnels } from '../consul/tunnel/MemberTunnels';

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
