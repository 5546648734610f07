import { Options } from '../options';

/** The method section of the benchmarks page. */
export function method({ apps, consulApps, windowSeconds }: Options): string {
  return `- **Cluster.** A fake API server in its own process serves ${apps} copies of a three-pod app with PVCs, recorded from Kubernetes 1.34. ${consulApps} of them run Consul. It counts requests and bytes on the wire.
- **Baseline.** A full Backstage backend with only the Kubernetes plugin. Each viewer refreshes the entity tab every ten seconds, replayed without pauses. \`skipMetricsLookup\` is set unless the row says otherwise.
- **This plugin.** The same backend with this plugin added, observed for ${windowSeconds} seconds per viewer count. Each viewer holds one app's event stream. The count includes one renewal per watch every five minutes.
- **Cold start.** Timed from the first API server request, polling every 100 ms. Event loop delay comes from a 10 ms timer that starts once the backend is up. Parsing is the median of five \`JSON.parse\` runs.
- **Added heap.** The heap at the end of the run, minus the heap with one StatefulSet.
- **Sizes.** gzip uses level 6. Source maps attribute the app's first scripts to this plugin.
- **Goals.** "nearly" means within 20%. A larger miss fails the run.`;
}
