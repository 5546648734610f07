import { ConsulTraits } from '../model';
import { changeArgument } from './patch';

/** Operations that have Consul wait for so many servers; none where the number is not an argument of its own. @internal */
export function bootstrapExpectPatch(
  consul: ConsulTraits,
  servers: number,
): object[] {
  const argument = consul.bootstrapExpect;
  if (!argument || !/\d+$/.test(argument.value)) return [];
  const value = argument.value.replace(/\d+$/, String(servers));
  return changeArgument(consul, argument, value);
}
