import { makeView } from '../__testUtils__/makeView';
import { LogsAccess } from './LogsAccess';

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

  it('in a stored note', async () => {
    const note = { text: 'Failed.', output: 'secret' };
    expect(
      await new LogsAccess(options).filter(note, ref, credentials),
    ).toEqual({ text: 'Failed.', output });
  });
});
