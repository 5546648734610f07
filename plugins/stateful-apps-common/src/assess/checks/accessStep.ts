import { NextStep } from '../../model';
import { operatorStep } from './personStep';

/** What a person has to do where somebody keeps us from asking a member. @internal */
export function accessStep(): NextStep {
  return operatorStep(
    'Give us the right, the token or the certificate that it asks for; until then it is not known to be well.',
  );
}
