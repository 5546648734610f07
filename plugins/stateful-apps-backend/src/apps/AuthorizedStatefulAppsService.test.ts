import { makeView } from '../__testUtils__/makeView';
import { AuthorizedStatefulAppsService } from './AuthorizedStatefulAppsService';

const { ref } = makeView();
const credentials = { principal: { type: 'user' } };
const auth = { isPrincipal: ({ principal }, type) => principal.type === type };
const fail = () => Promise.reject(new Error('Down.'));

describe.each([
  ['allows logs', 'shown', async () => undefined, 'secret'],
  ['denies logs', 'hidden', async () => 'Denied.', undefined],
  ['throws', 'hidden', fail, undefined],
])('if the policy %s, output is %s', (_policy, _result, refusalOf, output) => {
  const options = {
    auth,
    isPolicyAsked: true,
    authorizer: { require: async () => {}, refusalOf },
  };

  it('for a probe', async () => {
    const identities = [
      { name: 'db-0' },
      { name: 'db-1', probeOutput: 'secret' },
    ];
    const inner = { getApp: async () => makeView({ identities }) };
    const service = new AuthorizedStatefulAppsService({ ...options, inner });
    const view = await service.getApp(ref, { credentials });
    expect(view.identities[1]).toEqual({ name: 'db-1', probeOutput: output });
  });
});
