/** In JSON: the argument `bootstrap-expect` in either form, and `formsWith` of the voter probe. */
const COUNT = /("--?bootstrap-expect(?:=|",")|\$alive\\" -lt )(\d+)/g;

/** The number of servers that a pod template waits for, if an argument states it. */
export function serverCountOf(template: unknown): number | undefined {
  const [first] = JSON.stringify(template ?? null).matchAll(COUNT);
  return first && Number(first[2]);
}

/** A copy of a pod template that waits for this many servers. */
export function withServerCount<T>(template: T, servers: number): T {
  return JSON.parse(
    JSON.stringify(template).replace(COUNT, (_, start) => `${start}${servers}`),
  );
}
