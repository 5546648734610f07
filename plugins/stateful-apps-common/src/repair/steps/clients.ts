import { LABEL_HELD } from '../../annotations';
import { RepairStep } from '../../model';
import { quote } from '../../lib/shell';
import { RepairFacts } from '../facts/RepairFacts';
import { blockableServices } from '../consul/steps/clients';

/** What clients write to a cluster that is still empty would be lost. @internal */
export function clientTrafficSteps(
  facts: RepairFacts,
  type: 'hold-clients' | 'release-clients',
): RepairStep[] {
  const services = blockableServices(facts).map(({ name }) => name);
  if (services.length === 0) return [];
  const { set } = facts.context;
  const holds = type === 'hold-clients';
  const selector = { [LABEL_HELD]: holds ? 'true' : null };
  const patch = quote(JSON.stringify({ spec: { selector } }));
  const names = services.join(' and ');
  return [
    {
      sentence: holds
        ? `Keep clients away: Service ${names} selects no pods until the data are back.`
        : `Let clients in again through Service ${names}.`,
      commands: services.map(
        name =>
          `kubectl -n ${quote(set.namespace ?? '')} patch service ${quote(
            name,
          )} --type=merge -p ${patch}`,
      ),
      expects: holds
        ? 'Its endpoints are gone. Clients that go to a pod by themselves have to wait, too: what they write before the data are back is lost.'
        : 'Its endpoints are back.',
      action: { type, services },
    },
  ];
}
