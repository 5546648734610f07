import { APPS, AppUnderTest } from '../AppUnderTest';

/** Its servers recover in place, because their data outlives the container. */
export const REPAIRED: AppUnderTest = {
  ...APPS.consulEmptyDir,
  title: 'repair in place',
  namespace: 'repaired',
};
