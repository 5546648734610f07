import { possibleClients } from '../../../status/__testUtils__/possibleClients';
import { planRepair } from '../../plan/planRepair';

describe('clients of a cluster that runs elsewhere', () => {
  it('are not repaired as servers', () => {
    const inputs = possibleClients(() => ({ isClient: true }));
    expect(planRepair(inputs)).toBeUndefined();
    expect(
      planRepair(inputs, { repair: 'force-leave', member: 'consul-0' }),
    ).toBeUndefined();
  });
});
