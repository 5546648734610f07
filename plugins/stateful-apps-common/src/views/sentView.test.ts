import {
  assessApp,
  FIXTURE_NAMES,
  loadFixture,
} from '@stateful-apps/engine/testUtils';
import { AppView } from '../model';
import { sentView, wholeView } from './sentView';

function received(view: AppView): AppView {
  return wholeView(JSON.parse(JSON.stringify(sentView(view))));
}

describe('a view that is sent', () => {
  it.each(FIXTURE_NAMES)('survives the round trip: %s', name => {
    const view = assessApp(loadFixture(name), 1);
    expect(received(view)).toEqual(view);
  });

  it('keeps fields that cannot be derived', () => {
    const view = assessApp(loadFixture('consul-quorum-away'), 1);
    const { pod, dns, volumes, member, replaced } = view.identities[1];
    view.identities[1].role = 'condemned';
    pod!.revision = 'update';
    dns.resolvable = 'unknown';
    volumes[0].claim!.name = 'another';
    member!.name = 'worker-1';
    replaced!.toUid = 'a pod that has gone as well';
    view.entityRefs = ['component:default/consul'];
    // An empty list of linked entities must not be replaced by `entityRefs`.
    view.pointedAt = [];
    expect(received(view)).toEqual(view);
  });

  it('does not repeat the id of a pod', () => {
    const view = assessApp(loadFixture('consul-quorum-away'), 1);
    const { uid } = view.identities[1].pod!;
    expect(JSON.stringify(sentView(view)).split(uid)).toHaveLength(2);
  });

  it('omits empty lists and DNS names that resolve', () => {
    const view = assessApp(loadFixture('web-two-identities'), 1);
    const text = JSON.stringify(sentView(view));
    expect(text).not.toContain('[]');
    expect(text).not.toContain('dns');
  });
});
