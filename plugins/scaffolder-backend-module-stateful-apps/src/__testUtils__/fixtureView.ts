import { AppView } from '@stateful-apps/backstage-plugin-common';
import {
  assessApp,
  FixtureName,
  loadFixture,
} from '@stateful-apps/engine/testUtils';

/** The backend's view of a recorded cluster. */
export function fixtureView(name: FixtureName): AppView {
  return assessApp(loadFixture(name), 1);
}
