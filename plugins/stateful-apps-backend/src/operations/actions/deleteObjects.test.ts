import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { quorumLostInputs } from '@stateful-apps/engine/testUtils';
import { actionContext } from '../../__testUtils__/actionContext';
import { FakeRepairGateway } from '../../__testUtils__/FakeRepairGateway';
import { ActionContext } from './ActionContext';
import { deleteClaim, deletePods } from './deleteObjects';
import { isOutcomeUnknown } from './errors';

const inputs = quorumLostInputs();
const [{ name: pod, uid: podUid }] = inputs.pods;

describe('the eviction of a pod', () => {
  let gateway: FakeRepairGateway;

  beforeEach(() => {
    gateway = new FakeRepairGateway(inputs);
  });

  /** @param refusal - The API server's answer to the eviction. */
  function evict(refusal?: GatewayError) {
    const deleteObject = gateway.deleteObject.bind(gateway);
    gateway.deleteObject = (ref, options: { uid: string; evict?: boolean }) =>
      options.evict && refusal
        ? Promise.reject(refusal)
        : deleteObject(ref, options);
    const context = {
      gateway,
      run: { ref: inputs.ref },
      signal: new AbortController().signal,
    } as unknown as ActionContext;
    const pods = [{ pod, podUid }];
    return deletePods({ type: 'delete-pods', pods, evict: true }, context);
  }

  const forbidden = new GatewayError('forbidden', 'Denied.', { status: 403 });

  it('removes the pod once', async () => {
    expect(await evict()).toBe(`Evicted: ${pod}.`);
    expect(gateway.changes).toEqual([`delete pods ${pod}`]);
  });

  it('deletes nothing if RBAC denies it, and names the fix', async () => {
    const message = 'User "repair" cannot create resource "pods/eviction"';
    await expect(
      evict(new GatewayError('forbidden', message, { status: 403 })),
    ).rejects.toThrow(/connect.* --features repair.*No pod was deleted/);
    expect(gateway.changes).toEqual([]);
  });

  it('does not bypass an admission webhook', async () => {
    await expect(evict(forbidden)).rejects.toThrow('No pod was deleted.');
    expect(gateway.changes).toEqual([]);
  });

  it.each([
    new GatewayError('throttled', 'Would violate the PDB.', { status: 429 }),
    new GatewayError('conflict', 'The PDB was modified.', { status: 409 }),
  ])('is retried after $status', async refusal => {
    expect(isOutcomeUnknown(await evict(refusal).catch(it => it))).toBe(true);
    expect(gateway.changes).toEqual([]);
  });
});

it('does not report a refused deletion as done', async () => {
  const context = actionContext();
  context.gateway.deleteObject.mockRejectedValue(
    new GatewayError('forbidden', 'Denied.'),
  );
  await expect(
    deleteClaim({ claim: 'data-db-0', claimUid: 'claim' }, context),
  ).rejects.toThrow('Denied.');
});
