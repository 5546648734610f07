import { StatefulSetFacts } from '../../model';

/** Whether Consul servers leave the cluster before their pods end. @internal */
export function leavesOnShutdown({ app }: StatefulSetFacts): boolean {
  return app.consul?.preStop !== undefined || !!app.consul?.leavesOnTerminate;
}
