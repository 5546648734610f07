import { LABEL_HELD } from '../../../annotations';
import { ServiceFacts } from '../../../model';
import { RepairFacts } from '../../facts/RepairFacts';
import { joinServices } from '../../steps/joinServices';

/** Every Service that selects the servers, or does again once it is let go. */
function servicesOf({ context: { set, inputs } }: RepairFacts): ServiceFacts[] {
  const all = [
    ...(inputs.service ? [inputs.service] : []),
    ...(inputs.services ?? []),
  ];
  return all.filter(({ selector }) => {
    const labels = Object.entries(selector).filter(
      ([key]) => key !== LABEL_HELD,
    );
    return (
      labels.length > 0 &&
      labels.every(([key, value]) => set.templateLabels[key] === value)
    );
  });
}

/**
 * The Services through which clients reach the servers, and the servers do not
 * find each other: those are headless, or named in `retry-join`. Where it is
 * not known how they find each other, none.
 */
export function blockableServices(facts: RepairFacts): ServiceFacts[] {
  const joins = joinServices(facts.context.set);
  if (!joins) return [];
  return servicesOf(facts).filter(
    ({ name, headless }) => !headless && !joins.has(name),
  );
}

/** All others that select the servers: clients reach them there at any time. */
export function openServices(facts: RepairFacts): ServiceFacts[] {
  const held = blockableServices(facts);
  return servicesOf(facts).filter(service => !held.includes(service));
}
