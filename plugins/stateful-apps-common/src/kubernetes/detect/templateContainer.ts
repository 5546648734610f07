import { DetectedApp } from '../../model';

/**
 * What detection looks at in one container of a pod template. It lives only
 * while a template is projected: of words and env values only what a
 * `DetectedApp` names is kept.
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
  /** Env by name; a value that comes from elsewhere (Secret, field) is `undefined`. */
  env: ReadonlyMap<string, string | undefined>;
  ports: ReadonlyArray<{ name?: string; port: number }>;
  /** Its place in the template, counted from 0. */
  index: number;
  /** JSON pointers of `words` in the container, one each; left out where they stand in a script. */
  wordPointers?: readonly string[];
  /** Whether env may hold more than `env` names (`envFrom`). */
  envIsOpen: boolean;
  /** Whether its command, arguments or env exceed the size limits and were read only in part. */
  isTruncated?: boolean;
  mountPaths: readonly string[];
  /** Words of the command that the `preStop` hook runs, as in `words`. */
  preStop: readonly string[];
  /** Probes whose failure ends the container. */
  killingProbes: readonly TemplateProbe[];
  /** The probe by which its pod is ready; left out where there is none. */
  readinessProbe?: ProbeQuestion;
}

/** What a probe asks. @public */
export interface ProbeQuestion {
  /** Words of the command that it runs, as those of a container; empty where it runs none. */
  words: readonly string[];
  /** Path with query that it asks over HTTP. */
  httpPath?: string;
  /** The port of that request, with a name resolved to its number. */
  httpPort?: number;
  httpScheme?: 'http' | 'https';
}

/** A probe whose failure ends the container. @public */
export interface TemplateProbe extends ProbeQuestion {
  probe: 'livenessProbe' | 'startupProbe';
}

/**
 * Recognises one kind of app by the pod template of its StatefulSet.
 *
 * @public
 */
export interface AppDetector {
  kind: DetectedApp['kind'];
  /** @returns what it found, or `undefined` where the template runs something else. Does not throw. */
  detect(containers: readonly TemplateContainer[]): DetectedApp | undefined;
}

/** The last part of a path. @internal */
export function baseName(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
