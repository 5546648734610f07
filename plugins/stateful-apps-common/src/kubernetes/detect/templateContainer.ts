import { DetectedApp } from '../../model';

/**
 * One container of a pod template, as detection reads it. It exists only during
 * projection: arguments and env values are kept only if a `DetectedApp` names
 * them.
 *
 * @public
 */
export interface TemplateContainer {
  name: string;
  /** The image as written. */
  image: string;
  /** Last part of the image's path without tag and digest, for example `consul`. */
  imageName: string;
  /** Command and arguments; a `sh -c` script is split into its words, with `;` between its commands. */
  words: readonly string[];
  /** Env by name. A `valueFrom` value is `undefined`. */
  env: ReadonlyMap<string, string | undefined>;
  ports: ReadonlyArray<{ name?: string; port: number }>;
  /** The container's index in the template. */
  index: number;
  /**
   * The JSON pointer of each word, relative to the container. Absent if the
   * words come from a script.
   */
  wordPointers?: readonly string[];
  /** Whether env may hold more than `env` names (`envFrom`). */
  envIsOpen: boolean;
  /** Whether its command, arguments or env exceed the size limits and were read only in part. */
  isTruncated?: boolean;
  mountPaths: readonly string[];
  /** Words of the command that the `preStop` hook runs, as in `words`. */
  preStop: readonly string[];
  /** Probes whose failure restarts the container. */
  killingProbes: readonly TemplateProbe[];
  /** Absent if the container has none. */
  readinessProbe?: ProbeQuestion;
}

/** The command or HTTP request of a probe. @public */
export interface ProbeQuestion {
  /**
   * The exec command, split like a container's `words`. Empty for other probes.
   */
  words: readonly string[];
  /** The HTTP path, with its query. */
  httpPath?: string;
  /** The port of that request, with a name resolved to its number. */
  httpPort?: number;
  httpScheme?: 'http' | 'https';
  initialDelaySeconds?: number;
}

/** A probe whose failure restarts the container. @public */
export interface TemplateProbe extends ProbeQuestion {
  probe: 'livenessProbe' | 'startupProbe';
}

/** Recognises one kind of app by the pod template of its StatefulSet. */
export interface AppDetector {
  kind: DetectedApp['kind'];
  /**
   * @returns the app, or `undefined` if the template runs something else. Does
   * not throw.
   */
  detect(containers: readonly TemplateContainer[]): DetectedApp | undefined;
}

/** The last part of a path. */
export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
