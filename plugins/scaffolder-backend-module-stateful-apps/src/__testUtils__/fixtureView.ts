import { AppView } from '@stateful-apps/backstage-plugin-common';
import { assessApp } from '@stateful-apps/backstage-plugin-common/internal';
import {
  FixtureName,
  loadFixture,
} from '@stateful-apps/backstage-plugin-common/testUtils';

/** The backend's view of a recorded cluster. */
export function fixtureView(name: FixtureName): AppView {
  return assessApp(loadFixture(name), 1);
}
