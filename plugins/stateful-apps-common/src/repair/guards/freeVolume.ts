import { shellCommand } from '../../lib/shell';

/** Where they are gone already, nothing is changed. */
const FREE = JSON.stringify({
  spec: { claimRef: { uid: null, resourceVersion: null } },
});

/** The line that takes the uid of the former claim off a volume, so that the next one of its name is bound to it. @internal */
export function releaseVolumeCommand(name: string): string {
  return shellCommand`kubectl patch pv ${name} --type=merge -p ${FREE}`;
}
