import { quantity } from '../controllers/storage/quantity';
import { KubeObject } from '../types';

/** What a pod asks of its node: cores and bytes. */
export interface PodRequests {
  cpu: number;
  memory: number;
}

/** All containers that run beside each other, or the largest init container where that is more. */
export function podRequests({ spec }: KubeObject): PodRequests {
  const { initContainers = [] } = spec;
  const lasting = initContainers.filter(
    ({ restartPolicy }: any) => restartPolicy === 'Always',
  );
  const sum = (name: keyof PodRequests) => {
    const requests = (containers: any[]) =>
      containers.map(({ resources }) =>
        amount(resources?.requests?.[name] ?? resources?.limits?.[name]),
      );
    const main = requests([...lasting, ...spec.containers]);
    return Math.max(
      main.reduce((all, one) => all + one, 0),
      ...requests(initContainers),
    );
  };
  return { cpu: sum('cpu'), memory: sum('memory') };
}

/** A quantity as a number; `m` stands for thousandths. Nothing asked for is 0. */
export function amount(text: unknown): number {
  if (text === undefined) return 0;
  const milli = /^(\d+(?:\.\d+)?)m$/.exec(String(text));
  const value = milli ? Number(milli[1]) / 1000 : quantity(text);
  return Number.isNaN(value) ? 0 : value;
}
