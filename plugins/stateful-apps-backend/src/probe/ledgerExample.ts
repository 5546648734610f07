import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  memberHealthExtensionPoint,
  MemberHealthProvider,
} from '@stateful-apps/backstage-plugin-node/alpha';

/** The JSON that each member of the example app serves at `GET /status`. */
interface LedgerStatus {
  id: string;
  /** The leader's ID; empty if there is none. */
  leader: string;
  /** The IDs of all members, including this one. */
  members: string[];
  commitIndex: number;
  appliedIndex: number;
  readOnly: boolean;
}

const ledger: MemberHealthProvider = {
  id: 'ledger',
  lagLimit: 1000,
  paths: ['/status'],

  detect(containers) {
    const found = containers.find(it => it.imageName === 'ledger');
    if (!found) return undefined;
    const container = found.name;
    const port = found.ports.find(it => it.name === 'admin')?.port ?? 8080;
    return {
      endpoint: { container, scheme: 'http', port },
      data: { container, path: found.env.get('DATA_DIR') ?? '/data' },
      removeCommand: 'ledgerctl remove <id>',
    };
  },

  parse(responses) {
    const response = responses.get('/status');
    if (response?.status !== 200) return { role: 'unknown', problems: [] };
    const status: LedgerStatus = JSON.parse(response.body);
    return {
      id: status.id,
      role: status.leader === status.id ? 'leader' : 'follower',
      hasLeader: status.leader !== '',
      serving: true,
      committed: status.commitIndex,
      applied: status.appliedIndex,
      members: status.members.map(id => ({ id })),
      membersComplete: true,
      problems: status.readOnly
        ? [{ severity: 'critical', message: 'The ledger is read-only.' }]
        : [],
    };
  },
};

export default createBackendModule({
  pluginId: 'stateful-apps',
  moduleId: 'ledger',
  register(env) {
    env.registerInit({
      deps: { memberHealth: memberHealthExtensionPoint },
      async init({ memberHealth }) {
        memberHealth.addProvider(ledger);
      },
    });
  },
});
