import { RaftServer } from './LogEntry';
import { ConfigurationChange } from './Raft';

/** A configuration with one change. */
export function changeConfiguration(
  configuration: readonly RaftServer[],
  change: ConfigurationChange,
): readonly RaftServer[] {
  switch (change.kind) {
    case 'add': {
      const { server } = change;
      const known = configuration.some(({ id }) => id === server.id);
      return known
        ? configuration.map(other => (other.id === server.id ? server : other))
        : [...configuration, server];
    }
    case 'promote':
      return configuration.map(server =>
        server.id === change.id ? { ...server, voter: true } : server,
      );
    default:
      return configuration.filter(({ id }) => id !== change.id);
  }
}
