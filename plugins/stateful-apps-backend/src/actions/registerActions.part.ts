import { StatefulAppsService } from '../apps/StatefulAppsService';
import { ActionsRegistryService } from './actionsRegistry';
import { registerExplainApp } from './registerActions';
import { registerGetApp } from './registerGetApp';
import { registerListApps } from './registerListApps';

/** What others can ask of apps by actions: templates, and assistants by MCP. They may read what their user may. */
export function registerActions(
  registry: ActionsRegistryService,
  service: StatefulAppsService,
): void {
  registerListApps(registry, service);
  registerGetApp(registry, service);
  registerExplainApp(registry, service);
}
