import { RepairRun } from '../../model';

/** What a repair has put in place and not taken away again, for the person who goes on. */
export function describeLeftovers({ plan, steps }: RepairRun): string {
  const isLeft = (puts: string, takes: string) => {
    const has = (type: string, isSo: (step: number) => boolean) =>
      plan.steps.some(
        ({ action }, index) => action?.type === type && isSo(index),
      );
    return (
      has(puts, index => steps[index].startedAt !== undefined) &&
      !has(takes, index => steps[index].outcome === 'done')
    );
  };
  const rescue = plan.steps.flatMap(({ action }) =>
    action?.type === 'prove-copy' ? [action.rescuePod] : [],
  );
  return [
    isLeft('hold-clients', 'release-clients')
      ? ' Clients are still kept away.'
      : '',
    isLeft('prove-copy', 'remove-rescue')
      ? ` Pod ${rescue[0]} still runs with a full copy of the data: delete it once all is well again.`
      : '',
  ].join('');
}
