import { loadFixture } from '../../../__fixtures__';
import { ConsulProbe, IdentityIncarnation, SeenBefore } from '../../../common';
import { assessApp } from '../../assessApp';

const REPLACED = '2026-12-17T06:43:27Z';

/**
 * The reason while a server is being replaced that leaves on SIGTERM, so there
 * is no hook event.
 *
 * @param gossip - the gossip status of the previous server.
 */
function modeAfter(
  verdict: SeenBefore['verdict'],
  gossip: 'alive' | 'failed' | 'left',
  ended: Partial<IdentityIncarnation> = {},
): string {
  const inputs = loadFixture('consul-leave-cut-short');
  const { consul } = inputs.statefulSet.app;
  consul!.leavesOnTerminate = true;
  delete consul!.preStop;
  inputs.events = [];
  const [{ from }] = inputs.history;
  Object.assign(from, ended);
  for (const probe of inputs.probes.values() as Iterable<ConsulProbe>) {
    const last = probe.members?.find(({ nodeId }) => nodeId === from.nodeId);
    if (last) last.status = gossip;
  }
  const previous = { verdict, identities: [] };
  return assessApp({ ...inputs, previous }, 1).verdict.reason;
}

describe('a server that leaves on SIGTERM', () => {
  const before = { reason: 'Healing', since: REPLACED } as const;
  const told = { reason: 'LeaveCutShort', since: REPLACED } as const;

  it('was cut short if gossip does not show that it left', () => {
    expect(modeAfter(before, 'failed')).toBe('LeaveCutShort');
    expect(modeAfter(before, 'left')).toBe('Healing');
  });

  it('was not cut short if its pod was force-deleted, whatever happened to another server', () => {
    const byForce = { wasTerminating: false };
    expect(modeAfter(before, 'failed', byForce)).toBe('Healing');
    expect(modeAfter(told, 'failed', byForce)).toBe('Healing');
  });

  it('was not cut short if it may be alive again on its PVC', () => {
    const onClaim = { claimUids: { data: 'kept' } };
    expect(modeAfter(before, 'alive')).toBe('LeaveCutShort');
    expect(modeAfter(before, 'alive', onClaim)).toBe('Healing');
    expect(modeAfter(before, 'alive', { hasClaims: true })).toBe('Healing');
    expect(modeAfter(before, 'failed', onClaim)).toBe('LeaveCutShort');
  });

  it('stays LeaveCutShort until its replacement joins, even after the leader removes it', () => {
    expect(modeAfter(told, 'left')).toBe('LeaveCutShort');
  });

  it('is not blamed for a later server that was cut short', () => {
    const later = { ...told, since: '2026-12-17T06:43:40Z' };
    expect(modeAfter(later, 'left')).toBe('Healing');
  });
});
