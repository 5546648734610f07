import {
  assessApp,
  FixtureName,
  loadFixture,
} from '@stateful-apps/engine/testUtils';
import { AppView } from '../model';
import { formatMembers } from './consul/formatMembers';
import { describeProgress } from './progress';

function viewOf(name: FixtureName): AppView {
  return assessApp(loadFixture(name), 1);
}

function stepsOf(view: AppView): string[] {
  return describeProgress(view).identities.map(
    ({ name, steps }) =>
      `${name}: ${steps.map(({ step, state }) => `${step} ${state}`).join(', ')}`,
  );
}

describe('describeProgress', () => {
  it('is done when every server is a voter and ready', () => {
    const view = viewOf('consul-persistent-healthy');
    expect(describeProgress(view).done).toBe(true);
    expect(stepsOf(view)[0]).toBe(
      'consul-persistent-0: scheduled passed, volume bound passed, started passed, joined passed, voter passed, ready passed',
    );
    expect(stepsOf(view)).toHaveLength(3);
  });

  it('skips the volume step without a PVC', () => {
    expect(stepsOf(viewOf('consul-no-volume'))[0]).not.toMatch(/volume/);
  });

  it('has no members to wait for in a web app', () => {
    const view = viewOf('web-two-identities');
    expect(stepsOf(view)[0]).not.toMatch(/joined|voter/);
    expect(describeProgress(view).done).toBe(true);
  });

  it('explains why a PVC is not bound, and which pod waits for which', () => {
    const { identities, done } = describeProgress(viewOf('pending-no-storage'));
    expect(done).toBe(false);
    const waiting = identities.flatMap(({ steps }) =>
      steps.filter(({ state }) => state === 'waiting'),
    );
    expect(waiting.length).toBeGreaterThan(0);
    for (const { why } of waiting) expect(why).toBeTruthy();
    expect(waiting.find(({ step }) => step === 'volume bound')!.why).toMatch(
      /^PVC .* is Pending: /,
    );
  });

  it('is not done while a ready server is not a voter, even if the voter list names it', () => {
    const view = viewOf('consul-quorum-lost-survivor-has-data');
    const names = view.identities.map(({ name }) => name);
    const { identities, done } = describeProgress(view, names);
    expect(done).toBe(false);
    const waits = identities.flatMap(({ steps }) =>
      steps.filter(
        ({ step, state }) => step === 'voter' && state === 'waiting',
      ),
    );
    expect(waits.length).toBeGreaterThan(0);
  });

  it('neither waits for nor passes a step that cannot be observed', () => {
    const off = viewOf('probing-off');
    expect(stepsOf(off)[0]).toMatch(
      /joined unknown, voter unknown, ready passed/,
    );
    expect(describeProgress(off).done).toBe(true);

    const closed = viewOf('consul-persistent-healthy');
    closed.settings.push({ name: 'acl', value: 'enabled', source: 'args' });
    for (const identity of closed.identities) {
      const { name, probedAt } = identity.member!;
      identity.member = { name, probedAt, role: 'server', gossip: 'unknown' };
    }
    expect(stepsOf(closed)[0]).toMatch(/joined unknown, voter unknown/);
    closed.settings.pop();
    expect(stepsOf(closed)[0]).toMatch(/joined waiting, voter waiting/);
  });

  it('waits for servers that were not queried yet, even with ACLs', () => {
    const fresh = viewOf('consul-persistent-healthy');
    fresh.settings.push({ name: 'acl', value: 'enabled', source: 'args' });
    for (const identity of fresh.identities) delete identity.member;
    expect(stepsOf(fresh)[0]).toMatch(/joined waiting, voter waiting/);
    expect(describeProgress(fresh).done).toBe(false);
  });

  it('is not done while a replica is missing or terminating', () => {
    const view = viewOf('consul-persistent-healthy');
    view.set.replicas = 5;
    expect(describeProgress(view).done).toBe(false);
    const going = viewOf('consul-persistent-healthy');
    going.identities[0].pod!.deletionAt = '2026-01-01T00:00:00Z';
    expect(describeProgress(going).done).toBe(false);
  });

  it('does not wait for replicas that are being removed', () => {
    const view = viewOf('condemned-and-leftover');
    const condemned = view.identities.filter(
      ({ role }) => role === 'condemned',
    );
    expect(condemned.length).toBeGreaterThan(0);
    expect(describeProgress(view).identities).toHaveLength(
      view.identities.length - condemned.length,
    );
  });
});

describe('formatMembers', () => {
  it('is a table like that of `consul members`', () => {
    const lines = formatMembers(viewOf('consul-persistent-healthy')).split(
      '\n',
    );
    expect(lines[0]).toMatch(/^Node +Address +Status {2}Type {4}Build +Voter$/);
    expect(lines).toHaveLength(4);
    expect(lines[1]).toMatch(
      /^consul-persistent-0 {2}10\.\S+ +alive {3}server {2}\d\S+ +true$/,
    );
  });

  it('shows a hyphen for unknown values', () => {
    const lines = formatMembers(viewOf('probing-off')).split('\n');
    expect(lines[1]).toMatch(
      /^consul-persistent-0 +\S+ +unknown {2}server {2}- +-$/,
    );
  });
});
