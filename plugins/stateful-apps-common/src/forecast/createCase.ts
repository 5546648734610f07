import { AppInputs } from '../model';
import { assessApp } from '../assess/assessApp';
import { assessConsul, outsideServers } from '../assess/consul';
import { createContext } from '../assess/context';
import { ForecastCase } from './ForecastCase';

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
