import { spawnSync } from 'node:child_process';
import { createMockDirectory } from '@backstage/backend-test-utils';
import { readDoc } from './__testUtils__/startExporter';

const hasPrometheus = !spawnSync('promtool', ['--version']).error;
const directory = createMockDirectory();
const CLUSTER = 'k8s_cluster_name="one"';
const APP = `${CLUSTER},k8s_namespace_name="shop",k8s_statefulset_name="db"`;

/** The app's state, its cluster's unknown apps, and whether the cluster and the gateway are up. */
const MINUTES = {
  H: [0, 0, 1, 1],
  A: [2, 0, 1, 1],
  // Only this app is unknown.
  U: [-1, 1, 1, 1],
  // The API server hangs.
  C: [-1, 1, 0, 1],
  // The backend has started, and cannot read the cluster.
  S: ['stale', 0, 0, 1],
  // Backstage is stopped.
  B: ['stale', 'stale', 'stale', 'stale'],
  // The app is deleted, and another is unknown.
  D: ['stale', 1, 1, 1],
  // The app is deleted, and its series stays.
  d: [-1, 0, 1, 1],
};

// These tests need promtool, so they are skipped without Prometheus.
(hasPrometheus ? describe : describe.skip)(
  'paging (requires Prometheus)',
  () => {
    it.each([
      ['stays while it is unknown', 'AAAUUUUUUUUUUAAHHHH', 2, 17],
      ['stays while the API server hangs', 'AAACCCCCCCCCCAAHHHH', 2, 17],
      ['stays while Backstage is stopped', 'AAABBBBBSSSSSAAHHHH', 2, 17],
      ['resolves if it recovered meanwhile', 'AAABBBBBBBBHHHH', 2, 13],
      ['resolves if it is deleted', 'AAADDDDD', 2, 5],
      ['resolves if it is deleted and its series stays', 'AAAddddd', 2, 5],
      ['does not start with an unknown state', 'HAUUUUCCCCBBBB', 0, -1],
    ])('%s', (_, minutes, first, last) => {
      const test = {
        interval: '1m',
        input_series: [
          `stateful_apps_app_state{${APP},owner="shop"}`,
          `stateful_apps_apps{${CLUSTER},state="unknown"}`,
          `stateful_apps_cluster_up{${CLUSTER}}`,
          'stateful_apps_gateway_up',
        ].map((series, index) => ({
          series,
          values: [...minutes].map(it => MINUTES[it][index]).join(' '),
        })),
        promql_expr_test: [...minutes].map((__, minute) => ({
          eval_time: `${minute}m`,
          expr: `count by (owner) (ALERTS{alertstate="firing",${APP}})`,
          exp_samples:
            minute >= first && minute <= last
              ? [{ labels: '{owner="shop"}', value: 1 }]
              : [],
        })),
      };
      directory.setContent({
        'alerts.yaml': readDoc('prometheus/alerts.yaml'),
        'test.json': JSON.stringify({
          rule_files: ['alerts.yaml'],
          evaluation_interval: '1m',
          tests: [test],
        }),
      });
      const { stdout, stderr } = spawnSync(
        'promtool',
        ['test', 'rules', directory.resolve('test.json')],
        { encoding: 'utf8' },
      );
      expect(stdout + stderr).toContain('SUCCESS');
    });
  },
);
