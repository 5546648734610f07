import { Recording } from './Recording';

/** A recording for people: a line for each subject, with seconds. */
export function printRecording({ scenario, tracks }: Recording): string {
  const lines = Object.entries(tracks).map(([subject, phases]) => {
    const words = phases.map(({ value, from }) => `${from} ${value}`);
    return `${subject.padEnd(20)}${words.join(' | ')}`;
  });
  return [`== ${scenario}`, ...lines, ''].join('\n');
}
