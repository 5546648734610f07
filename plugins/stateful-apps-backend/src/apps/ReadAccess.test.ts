import { makeView } from '../__testUtils__/makeView';
import { ReadAccess } from './ReadAccess';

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
    authorizer: { refusalOf },
  };

  it('for a probe', async () => {
    const identities = [
      { name: 'db-0' },
      { name: 'db-1', probeOutput: 'secret' },
    ];
    const access = new ReadAccess(options);
    const view = await access.present(makeView({ identities }), {
      credentials,
    });
    expect(view.identities[1]).toEqual({ name: 'db-1', probeOutput: output });
  });
});
