import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useBackups, useSupportsBackups } from '../../hooks/useBackups';
import { ProtectionSummary } from './ProtectionSummary';
import { RestorePoints } from './RestorePoints';
import { SnapshotCopy } from './SnapshotCopy';

/** The Protection sub-tab: all about the copies of an app's data. */
export function ProtectionPanel({ view }: { view: AppView }) {
  const { protection } = view;
  const hasBackups = useSupportsBackups(view);
  const query = useBackups(view, hasBackups);
  return (
    <>
      {protection && protection.state !== 'no-data' && (
        <ProtectionSummary
          view={view}
          protection={protection}
          backups={query.value}
        />
      )}
      <SnapshotCopy view={view} />
      <RestorePoints view={view} query={hasBackups ? query : undefined} />
    </>
  );
}
