import { ConsulProbe } from '../model';
import { asRecord } from '../raw/asRecord';
import { parseGoDuration } from '../members/consul/values';

/** `operator/autopilot/configuration`. @internal */
export function parseAutopilotConfiguration(
  value: unknown,
): Pick<ConsulProbe, 'stabilizationMs'> | undefined {
  const { ServerStabilizationTime: time } = asRecord(value) ?? {};
  const stabilizationMs = parseGoDuration(time);
  return stabilizationMs === undefined ? undefined : { stabilizationMs };
}
