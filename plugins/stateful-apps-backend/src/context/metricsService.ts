// The metrics service is an alpha API, so only this file imports it.
export {
  type MetricAttributes,
  type MetricsService,
  metricsServiceRef,
} from '@backstage/backend-plugin-api/alpha';
