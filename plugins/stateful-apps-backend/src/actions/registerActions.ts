import { explainApp } from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsService } from '../apps/StatefulAppsService';
import { ActionsRegistryService } from './actionsRegistry';
import { registerGetApp } from './registerGetApp';
import { registerListApps } from './registerListApps';
import { appRefShape, READ_ONLY_ATTRIBUTES } from './shared';

/** Entries of the timeline that an explanation tells. */
const LATELY = 10;

/** The action `explain-stateful-app`. */
function registerExplainApp(
  registry: ActionsRegistryService,
  service: StatefulAppsService,
): void {
  registry.register({
    name: 'explain-stateful-app',
    title: 'Explain Stateful App',
    description: `Explains how one StatefulSet is, in words: the verdict with the facts behind it, what happens next by itself or has to be done by a person, what happened lately, and advice on what it would not bear.

## When to use
- When somebody asks what is wrong with an app, why, and what to do.
- Before anything is restarted, deleted or scaled: it says what would be lost.`,
    attributes: READ_ONLY_ATTRIBUTES,
    schema: {
      input: z => z.object(appRefShape(z)),
      output: z =>
        z.object({
          state: z
            .string()
            .describe('healthy, healing, unknown or needs-person'),
          reason: z.string().describe('Machine reason'),
          explanation: z.string().describe('Text of several paragraphs'),
        }),
    },
    examples: [
      {
        title: 'What is wrong with Consul?',
        input: { cluster: 'production', namespace: 'consul', name: 'consul' },
      },
    ],
    async action({ input, credentials }) {
      const caller = { credentials };
      const [view, advice, timeline] = await Promise.all([
        service.getApp(input, caller),
        service.getAdvice(input, caller),
        service.getTimeline({ ref: input, limit: LATELY }, caller),
      ]);
      const { state, reason } = view.verdict;
      const explanation = explainApp({
        view,
        advice,
        timeline: timeline.items,
      });
      return { output: { state, reason, explanation } };
    },
  });
}

/** What others can ask of apps by actions: templates, and assistants by MCP. They may read what their user may. */
export function registerActions(
  registry: ActionsRegistryService,
  service: StatefulAppsService,
): void {
  registerListApps(registry, service);
  registerGetApp(registry, service);
  registerExplainApp(registry, service);
}
