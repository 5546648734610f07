import { AppInputs, StatefulSetFacts } from '../model';
import { createContext } from './context/createContext';

/**
 * The StatefulSet with all that is known of its app. What its Consul agents
 * report, or last reported, outranks the pod template. Plans rest on this, and
 * so must the code that carries them out.
 *
 * Pure; does not throw.
 *
 * @public
 */
export function completedSet(inputs: AppInputs): StatefulSetFacts {
  return createContext(inputs).set;
}
