import { StatefulSetFacts } from '../../../model';
import { execCommand } from '../../../shell/execIn';
import { quote } from '../../../lib/shell';
import { operatorStep } from '../../checks/personStep';
import { advertisedHost } from '../advertisedHost';
import { ServerView } from '../ServerView.part';
import {
  diagnoseIsolation,
  findConflict,
  hasHadTimeToJoin,
  isIsolated,
} from '../joinFailures';
import { IdentityCheck } from '../../identityChecks/IdentityVerdict';

function gossipAddress(view: ServerView): string | undefined {
  const host = advertisedHost(view);
  const { members, nodeId } = view.probe;
  const port = members?.find(it => it.nodeId === nodeId)?.port || 8301;
  return host && (host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`);
}

/** The `consul` command uses port 8500 unless it is told otherwise. */
function joinArguments({ app }: StatefulSetFacts, address: string): string {
  const { scheme, port = 8500 } = app.endpoint ?? {};
  const api =
    scheme === 'http' && port !== 8500 ? `-http-addr=127.0.0.1:${port} ` : '';
  return `${api}${quote(address)}`;
}

/** A server that stays outside a running cluster because of its settings. @internal */
export const checkJoin: IdentityCheck = ({ context, slot, consul }) => {
  const own = consul?.views.find(view => view.slot === slot);
  if (!consul || !own || own.probe.leader || own.probe.isClient)
    return undefined;
  const joined = consul.views.filter(({ probe }) => probe.leader);
  if (
    joined.length === 0 ||
    consul.quorumLost ||
    !hasHadTimeToJoin(context, own)
  )
    return undefined;
  // A server that a repair has excluded must not be brought back.
  if (context.inputs.leftOut?.includes(own.probe.nodeId ?? ''))
    return undefined;
  const cause =
    findConflict(own, joined) ??
    (isIsolated(own) ? diagnoseIsolation(context, own) : undefined);
  if (!cause) return undefined;
  const address = cause.canJoinByHand && gossipAddress(joined[0]);
  return {
    state: 'needs-person',
    mode: 'MemberFailed',
    reason: 'JoinMisconfigured',
    sentence: `Its server cannot join the cluster. ${cause.sentence}`,
    next: address
      ? operatorStep(
          `Run consul join to add it now. Then prevent a repeat: ${cause.fix}`,
          execCommand(
            context.set,
            slot.name,
            `consul join ${joinArguments(context.set, address)}`,
          ),
        )
      : operatorStep(cause.fix),
    evidence: cause.evidence,
  };
};
