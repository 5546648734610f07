import { CHANGES_NOTHING } from '@stateful-apps/backstage-plugin-common/internal';
import { STEPS } from './STEPS';

it('lists the same unchanging steps as the browser does', () => {
  const unchanging = Object.keys(STEPS).filter(
    type => STEPS[type].change === 'none',
  );

  expect(unchanging.sort()).toEqual(Object.keys(CHANGES_NOTHING).sort());
});
