import { TrendSeries } from '@stateful-apps/backstage-plugin-common';

/** The steps in which any series has a value. */
export function stepsWithData(series: readonly TrendSeries[]): number[] {
  const steps = series[0]?.values.map((_value, step) => step) ?? [];
  return steps.filter(step => series.some(it => it.values[step] !== null));
}

/** The periods in which no series has a value, as first and last step. */
export function gapsOf(
  series: readonly TrendSeries[],
): Array<{ first: number; last: number }> {
  const end = series[0]?.values.length ?? 0;
  let first = 0;
  return [...stepsWithData(series), end].flatMap(step => {
    const gap = { first, last: step - 1 };
    first = step + 1;
    return gap.last < gap.first ? [] : [gap];
  });
}

/** A round top for the value axis, whose half is round too. Byte sizes are round in their binary unit. */
export function axisMax(
  series: readonly TrendSeries[],
  unit: 'count' | 'bytes',
): number {
  const values = series.flatMap(it => it.values.map(value => value ?? 0));
  const peak = Math.max(2, ...values);
  const base = unit === 'bytes' ? 1024 ** Math.floor(Math.log2(peak) / 10) : 1;
  const power = base * 10 ** Math.floor(Math.log10(peak / base));
  const top = power * ([1, 2, 4, 6, 8].find(it => it * power >= peak) ?? 10);
  return unit === 'bytes' && top >= 1000 * base ? 1024 * base : top;
}
