import { loadFixture } from '../../../__fixtures__';
import { ConsulProbe, IdentityIncarnation, SeenBefore } from '../../../model';
import { assessApp } from '../../assessApp';

const REPLACED = '2026-12-17T06:43:27Z';

/**
 * The verdict while another server takes the place of one that leaves by itself
 * when it is ended, so that no hook tells of it.
 *
 * @param gossip - what the others say of the one before.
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

describe('a server that leaves as its process is ended', () => {
  const before = { reason: 'Healing', since: REPLACED } as const;
  const told = { reason: 'LeaveCutShort', since: REPLACED } as const;

  it('was killed too early where the others do not know that it has left', () => {
    expect(modeAfter(before, 'failed')).toBe('LeaveCutShort');
    expect(modeAfter(before, 'left')).toBe('Healing');
  });

  it('was not given the time where its pod was deleted by force, whatever has befallen another', () => {
    const byForce = { wasTerminating: false };
    expect(modeAfter(before, 'failed', byForce)).toBe('Healing');
    expect(modeAfter(told, 'failed', byForce)).toBe('Healing');
  });

  it('is not missed where it may be alive again on its claim', () => {
    const onClaim = { claimUids: { data: 'kept' } };
    expect(modeAfter(before, 'alive')).toBe('LeaveCutShort');
    expect(modeAfter(before, 'alive', onClaim)).toBe('Healing');
    expect(modeAfter(before, 'alive', { hasClaims: true })).toBe('Healing');
    expect(modeAfter(before, 'failed', onClaim)).toBe('LeaveCutShort');
  });

  it('is waited for as such until the next one is in, also when the leader has removed it', () => {
    expect(modeAfter(told, 'left')).toBe('LeaveCutShort');
  });

  it('is another matter than one that was killed too early after it', () => {
    const later = { ...told, since: '2026-12-17T06:43:40Z' };
    expect(modeAfter(later, 'left')).toBe('Healing');
  });
});
