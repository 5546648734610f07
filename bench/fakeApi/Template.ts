/** What distinguishes one copy of recorded objects from the others. */
export interface Copy {
  /** Determines UIDs, container IDs and timestamps. References between objects of one copy stay intact. */
  id: number;
  namespace: string;
  /** The name of the copy's Deployment, if it is one. */
  deployment?: string;
  /** Makes the app's names unique, if copies share a namespace. */
  suffix?: string;
  /** The names that replace the three recorded nodes. */
  nodes?: string[];
}

export const DEPLOYMENT_PLACEHOLDER = 'web-00000';
export const VERSION_PLACEHOLDER = '@resourceVersion@';
const NAMESPACE_PLACEHOLDER = 'app-00000';

const UID_START = '\\b[0-9a-f]{8}(?=(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\\b)';
const CONTAINER_ID_START = '(?<=containerd://)[0-9a-f]{8}';
/** The recorded app was created in this minute. */
const MINUTE_PLACEHOLDER = '2026-11-22T14:18';
const PLACEHOLDERS = new RegExp(
  `(${NAMESPACE_PLACEHOLDER}|${DEPLOYMENT_PLACEHOLDER}|${VERSION_PLACEHOLDER}|${MINUTE_PLACEHOLDER}|node-[123]|${UID_START}|${CONTAINER_ID_START})`,
);

/**
 * Recorded JSON from which copies are rendered on request. Stored as text,
 * the copies of a large cluster would take gigabytes.
 */
export class Template {
  /** Literal text at even positions, placeholders at odd positions. */
  private readonly parts: string[];

  constructor(text: string) {
    this.parts = text.split(PLACEHOLDERS);
  }

  render(
    { id, namespace, deployment, nodes, suffix }: Copy,
    resourceVersion = 0,
  ): string {
    const mask = Math.imul(id, 2654435761);
    const minute = new Date(Date.parse(`${MINUTE_PLACEHOLDER}Z`) - id * 60_000)
      .toISOString()
      .slice(0, MINUTE_PLACEHOLDER.length);
    const text = this.parts
      .map((part, index) => {
        if (index % 2 === 0) return part;
        if (part === NAMESPACE_PLACEHOLDER) return namespace;
        if (part === DEPLOYMENT_PLACEHOLDER) return deployment;
        if (part === VERSION_PLACEHOLDER) return resourceVersion;
        if (part === MINUTE_PLACEHOLDER) return minute;
        if (part.startsWith('node-'))
          return nodes?.[Number(part.at(-1)) - 1] ?? part;
        const idStart = (parseInt(part, 16) ^ mask) >>> 0;
        return idStart.toString(16).padStart(8, '0');
      })
      .join('');
    return suffix ? text.replaceAll('database', `database${suffix}`) : text;
  }
}
