import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { lazy, Suspense, useCallback, useMemo, useState } from 'react';
import { useText } from '../../hooks/useText';
import { ColumnBoard } from './ColumnBoard';
import { Inspected, Inspection } from './InspectButtons';
import { BoardModel, IdentityModel } from './model/board';
import { overviewModel } from './overviewModel';
import { RowBoard } from './RowBoard';

/** With more replicas than this, the columns would be too narrow to read. */
const MAX_COLUMNS = 6;

const Inspector = lazy(() =>
  import('../inspect/Inspector').then(module => ({
    default: module.Inspector,
  })),
);

/**
 * The board of one app, with replicas as columns or as rows depending on their
 * number.
 */
export function Board(props: {
  app: AppRef;
  caption: string;
  board: BoardModel;
  asOf: string;
  /** Whether to offer the logs of each pod. */
  hasLogs: boolean;
  onLogs: (pod: string) => void;
}) {
  const { app, board, onLogs } = props;
  const t = useText();
  const overview = useMemo(() => overviewModel(board, t), [board, t]);
  const [inspected, setInspected] = useState<{
    ordinal: number;
    inspection: Inspected;
  }>();
  const onInspect = useCallback(
    ({ ordinal, name }: IdentityModel, inspection: Inspection) => {
      if (inspection === 'logs') onLogs(name);
      else setInspected({ ordinal, inspection });
    },
    [onLogs],
  );
  const Oriented =
    board.identities.length > MAX_COLUMNS ? RowBoard : ColumnBoard;
  const identity = board.identities.find(
    ({ ordinal }) => ordinal === inspected?.ordinal,
  );
  return (
    <>
      <Oriented
        caption={props.caption}
        board={overview}
        asOf={props.asOf}
        hasLogs={props.hasLogs}
        onInspect={onInspect}
      />
      {inspected && identity && (
        <Suspense fallback={null}>
          <Inspector
            app={app}
            identity={identity}
            aspects={board.aspects}
            asOf={props.asOf}
            inspection={inspected.inspection}
            onChange={inspection => setInspected({ ...inspected, inspection })}
            onClose={() => setInspected(undefined)}
          />
        </Suspense>
      )}
    </>
  );
}
