import { assessApp } from '../assess/assessApp';
import { assessConsul } from '../assess/consul/assessConsul';
import { outsideServers } from '../assess/consul/outsideServers';
import { createContext } from '../assess/context/createContext';
import { AppInputs } from '../model';
import { ForecastCase } from './ForecastCase.part';

/** @internal */
export function createForecastCase(inputs: AppInputs): ForecastCase {
  const context = createContext(inputs);
  const view = assessApp(inputs, 0);
  const consul = view.kind === 'consul' ? assessConsul(context) : undefined;
  return {
    context,
    view,
    identities: new Map(view.identities.map(each => [each.ordinal, each])),
    ...(consul && { consul }),
    outside: consul ? outsideServers(context, consul) : [],
  };
}
