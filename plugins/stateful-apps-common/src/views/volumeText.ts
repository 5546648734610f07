const BINARY = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi'];
const DECIMAL = ['', 'k', 'M', 'G', 'T', 'P'];

/** A PVC's size as a Kubernetes quantity, such as `64Mi` or `5G`. Exact, so commands can use it. */
export function sizeText(bytes: number): string {
  const [binary, decimal] = [1024, 1000].map(base => {
    const units = base === 1024 ? BINARY : DECIMAL;
    let power = units.length - 1;
    while (power > 0 && bytes % base ** power !== 0) power -= 1;
    return `${bytes / base ** power}${units[power]}`;
  });
  return parseInt(decimal, 10) < parseInt(binary, 10) ? decimal : binary;
}

/** A measured amount, rounded, such as `80 KiB` or `1.5 GiB`. */
export function amountText(bytes: number): string {
  let power = 0;
  while (power < BINARY.length - 1 && bytes >= 1024 ** (power + 1)) power += 1;
  const value = bytes / 1024 ** power;
  return `${Number(value.toFixed(value < 10 ? 1 : 0))} ${BINARY[power]}B`;
}

/** A forecast, as vague as a linear fit deserves: `about 3 days`. @internal */
export function aboutText(seconds: number): string {
  const about = (count: number, unit: string) =>
    `about ${count} ${unit}${count === 1 ? '' : 's'}`;
  const minutes = Math.max(Math.round(seconds / 60), 1);
  if (minutes < 55) return about(minutes, 'minute');
  const hours = Math.round(minutes / 60);
  return hours < 36
    ? about(hours, 'hour')
    : about(Math.round(hours / 24), 'day');
}

/** Whether a volume is full so soon that a count of minutes would be wrong by the next sample. */
export function isWithinHour(seconds: number): boolean {
  return seconds <= 3600;
}
