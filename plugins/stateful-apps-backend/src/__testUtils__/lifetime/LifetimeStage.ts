import {
  AppRef,
  CreateAppRequest,
  parseConsulInput,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';

/** A cluster and a backend on which one app lives: the practice cluster, or a real one. */
export interface LifetimeStage {
  ref: AppRef;
  /** Added to the input of the create request. */
  input?: object;
  storageClass?: string;
  now(): number;
  pass(ms: number): Promise<void>;
  /** Calls a path below the app's URL: GET, or POST with a body. An error is returned as its body. */
  api(path: string, body?: object): Promise<any>;
  /** @returns `undefined` if the script fails. */
  sh(ordinal: number, script: string): Promise<string | undefined>;
  /** Ignores an object that does not exist. */
  remove(
    resource: 'pods' | 'persistentvolumeclaims',
    names: string[],
    graceSeconds?: number,
  ): Promise<void>;
  list(
    resource:
      | 'statefulsets'
      | 'pods'
      | 'services'
      | 'persistentvolumeclaims'
      | 'persistentvolumes',
  ): Promise<any[]>;
  annotate(key: string, value: string): Promise<void>;
  restartBackend(): Promise<void>;
}

export const SHAPES = [
  'nginx',
  'course',
  'recommended',
  'course-secured',
  'recommended-secured',
] as const;

export type Shape = (typeof SHAPES)[number];

export function requestOf(
  shape: Shape,
  { ref, input, storageClass }: LifetimeStage,
): CreateAppRequest {
  const claim = { type: 'claim', size: '128Mi', storageClass };
  if (shape === 'nginx')
    return parseNginxInput({ ...ref, volume: claim, ...input });
  const [preset, secured] = shape.split('-');
  return parseConsulInput({
    ...ref,
    preset,
    antiAffinity: { type: 'preferred' },
    tls: Boolean(secured),
    acls: Boolean(secured),
    ...(preset === 'recommended' && { persistence: claim }),
    ...input,
  });
}
