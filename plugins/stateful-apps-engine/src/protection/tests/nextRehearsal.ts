import { memoize } from '../../common';
import { AssessContext } from '../../status/context';
import { openLossOf } from '../../status/losses/openLoss';
import { awaitsRetest, dueAt } from './nextTest';
import { predatesAcceptedLoss, testedReplicas } from './testHistory';

/** What a Consul's unattended tests do next. @internal */
export interface NextRehearsal {
  /** The test of the newest backup. `at` is in milliseconds since the epoch. */
  next?: { at: number; isRetest: boolean };
  /** The ID of the failed test that waits for a new backup. */
  needsBackupAfter?: string;
  /** Why no unattended test runs, with the fix. */
  skipped?: string;
}

function whySkipped({ set, inputs }: AssessContext): string | undefined {
  const probes = [...inputs.probes.values()];
  if (probes.some(it => it.kind === 'consul' && it.build?.includes('+ent')))
    return 'Consul Enterprise is not tested, because the scratch pod has no license.';
  // Only an API that serves plain HTTP is known to require no client certificate.
  const isOpen =
    set.app.consul?.acl === false && set.app.endpoint?.scheme === 'http';
  return isOpen || inputs.restoreTests?.allowsSecured
    ? undefined
    : 'Unattended tests skip a Consul that may require ACL tokens or client certificates, because its scratch pod requires neither. An administrator can set statefulApps.backups.rehearsal.unattended to true.';
}

/** When a Consul's newest backup is tested. */
export const nextRehearsal = memoize(
  (context: AssessContext): NextRehearsal => {
    const { restoreTests, backups } = context.inputs;
    if (!restoreTests?.schedule) return { skipped: restoreTests?.skipped };
    const skipped = whySkipped(context);
    if (skipped) return { skipped };
    if (openLossOf(context)) return {};
    const [replica] = testedReplicas(context);
    const [failed] = replica.failures;
    const { lastAt } = backups?.status ?? {};
    const takenAt = Date.parse(lastAt ?? '') || 0;
    // Only a backup from after a failure shows whether the live data is sound.
    if (failed && takenAt <= Date.parse(failed.startedAt))
      return awaitsRetest(replica) ? { needsBackupAfter: failed.id } : {};
    if (!lastAt || predatesAcceptedLoss(context, lastAt)) return {};
    const at = Math.max(dueAt(replica), takenAt);
    return { next: { at, isRetest: failed !== undefined } };
  },
);
