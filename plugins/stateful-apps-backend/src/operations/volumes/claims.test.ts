import { ANNOTATION_PREPARED_FOR } from '@stateful-apps/backstage-plugin-common/internal';
import { CLAIM, swapContext } from './__testUtils__/swapContext';
import { createClaims } from './claims';

it('deletes only the prepared PVCs if another PVC has taken a name', async () => {
  const context = swapContext();
  const annotations = { [ANNOTATION_PREPARED_FOR]: context.run.setUid };
  context.objects['data-db-1'] = { metadata: { uid: 'prepared', annotations } };
  const claims = [{ claim: 'data-db-1' }, { claim: CLAIM }];
  await expect(
    createClaims({ claims, isBoundLater: true }, context),
  ).rejects.toThrow(`Another PVC has the name ${CLAIM}`);
  expect(context.writes).toEqual(['delete data-db-1']);
});
