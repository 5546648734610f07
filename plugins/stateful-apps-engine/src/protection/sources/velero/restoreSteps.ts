import { shellCommand, ToolRestore } from '../../../common';

/** A lost PVC, and how the Backup holds its data. @internal */
export interface RestoredClaim {
  name: string;
  method: 'files' | 'mover' | 'snapshot';
  /** The replica's pod. Absent for a PVC that the pod template names. */
  pod?: string;
  /** Set if a PVC has this name now: that PVC, and the app's pods that mount it. */
  present?: { uid: string; pods: string[] };
}

/** The commands that bring the PVCs back from one Backup. @internal */
export function restoreSteps(
  backup: { name: string; namespace?: string; uid: string },
  namespace: string,
  claims: readonly RestoredClaim[],
): Pick<ToolRestore, 'warning' | 'steps'> {
  return {
    warning: '',
    steps: [
      {
        sentence: `Check that the Backup holds ${claims.map(it => `${namespace}/${it.name}`).join(', ')}.`,
        command: shellCommand`velero -n ${backup.namespace ?? 'velero'} backup describe ${backup.name} --details`,
      },
    ],
  };
}
