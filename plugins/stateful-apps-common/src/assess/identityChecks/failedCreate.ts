import { EventFacts } from '../../model';
import { AssessContext } from '../context/AssessContext';

/** The newest word of the controller on this pod, if it is that it failed. @internal */
export function failedCreate(
  context: AssessContext,
  name: string,
): EventFacts | undefined {
  const { events } = context.inputs;
  for (let index = events.length - 1; index >= 0; index -= 1) {
    const event = events[index];
    if (event.involved.kind !== 'StatefulSet') continue;
    if (!event.message.includes(` ${name} `)) continue;
    if (event.reason === 'SuccessfulCreate') return undefined;
    // The claim of the pod before goes first, and a new one is made with the new pod.
    if (event.message.endsWith(' is being deleted')) return undefined;
    if (event.reason === 'FailedCreate') return event;
  }
  return undefined;
}
