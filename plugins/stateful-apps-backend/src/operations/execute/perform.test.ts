import { loadFixture } from '@stateful-apps/engine/testUtils';
import { assertWritesDeclared } from '../../__testUtils__/undeclaredWrites';
import { performAction } from './perform';

const expand = claim => ({
  type: 'expand-claims',
  claims: [{ claim, claimUid: 'a' }],
  size: '2Gi',
});

/** Performs an action in a run whose only step expands www-web-0. */
function perform(action) {
  const inputs = loadFixture('web-two-identities');
  const plan = { steps: [{ action: expand('www-web-0') }] };
  return performAction(action, {
    run: { id: 'run', ref: inputs.ref, plan },
    inputs: () => inputs,
    gateway: { patchObject: jest.fn(), deleteObject: jest.fn() },
    note: jest.fn(),
  });
}

it('accepts a write that a step of the run declares', async () => {
  await perform(expand('www-web-0'));
  expect(assertWritesDeclared).not.toThrow();
});

it.each([
  ['patch persistentvolumeclaims/www-web-1', expand('www-web-1')],
  [
    'delete persistentvolumeclaims/www-web-0',
    { type: 'delete-claim', claim: 'www-web-0', claimUid: 'a' },
  ],
])('fails a test that sends the undeclared %s', async (write, action) => {
  await perform(action);
  expect(assertWritesDeclared).toThrow(write);
});
