import { AppView } from '@stateful-apps/backstage-plugin-common';
import { appView } from './appView';

/** A healthy app with one replica and this name. `more` overrides fields. */
export function namedApp(name: string, more: Partial<AppView> = {}): AppView {
  const ref = { cluster: 'practice', namespace: 'course', name };
  return appView(1, { ref, ...more });
}
