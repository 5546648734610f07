import { explainApp } from '@stateful-apps/engine/actions';
import { AppCalls } from '../apps/routes';
import { ActionsRegistryService } from '../context/actionsRegistry';
import { registerForecast } from './registerForecast';
import { registerGetApp } from './registerGetApp';
import { registerListApps } from './registerListApps';
import { appRefShape, READ_ONLY_ATTRIBUTES } from './shared';

/** How many timeline entries an explanation includes. */
const RECENT_ENTRIES = 10;

/** The action `explain-stateful-app`. */
function registerExplainApp(
  registry: ActionsRegistryService,
  calls: AppCalls,
): void {
  registry.register({
    name: 'explain-stateful-app',
    title: 'Explain Stateful App',
    description: `Explains the health of one StatefulSet in plain text: its status with the evidence, what happens next automatically or what an operator must do, recent events, and recommendations about failures that it would not tolerate.

## When to use
- To find out what is wrong with an app, why, and what to do.
- Before you restart, delete or scale anything: it reports what would be lost.`,
    attributes: READ_ONLY_ATTRIBUTES,
    schema: {
      input: z => z.object(appRefShape(z)),
      output: z =>
        z.object({
          state: z
            .string()
            .describe('healthy, healing, unknown or needs-person'),
          reason: z.string().describe('Reason code'),
          explanation: z.string().describe('Several paragraphs of text'),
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
        calls.getApp({ ref: input }, caller),
        calls.getAdvice({ ref: input }, caller),
        calls.getTimeline({ ref: input, limit: RECENT_ENTRIES }, caller),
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

/**
 * Registers the actions for templates and MCP clients. They run with their
 * user's permissions.
 */
export function registerActions(
  registry: ActionsRegistryService,
  calls: AppCalls,
): void {
  registerListApps(registry, calls);
  registerGetApp(registry, calls);
  registerExplainApp(registry, calls);
  registerForecast(registry, calls);
}
