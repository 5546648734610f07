import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { useMemo } from 'react';
import { useSearchParams } from 'react-router-dom';
import { OpenRepair, readOpenRepair, writeOpenRepair } from '../features/repair/useOpenRepair';

/** What is open of an app's repairs. It stands in the address, so that it can be sent to somebody else. */
export function useOpenRepair(app: AppRef): {
  open?: OpenRepair;
  show(open: OpenRepair | undefined): void;
  /** The address that shows something. */
  linkTo(open: OpenRepair): string;
} {
  const [parameters, setParameters] = useSearchParams();
  const { cluster, namespace, name } = app;
  const open = useMemo(
    () => readOpenRepair(parameters, { cluster, namespace, name }),
    [parameters, cluster, namespace, name],
  );
  return {
    open,
    show: next =>
      setParameters(before => writeOpenRepair(before, app, next), {
        // One step back leads to the board, whatever was open in between.
        replace: open !== undefined,
      }),
    linkTo: next => `?${writeOpenRepair(parameters, app, next)}`,
  };
}
