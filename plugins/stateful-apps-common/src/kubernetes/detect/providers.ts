import { asFlag, asName, asRecord, asText } from '../../lib/json';
import { AppEndpoint, DetectedApp, MemberTarget } from '../../model';
import { readTemplateContainers } from './readTemplateContainers';
import { TemplateContainer } from './templateContainer';
import { isWebPath } from './web';

/** The part of a member health provider that recognizes its app. @public */
export interface MemberDetector {
  /** The app's name in lower case, such as `etcd`. The UI shows it. */
  id: string;
  /** Log entries that a member may be behind and still count as caught up. */
  lagLimit: number;
  /**
   * Recognizes the app in a pod template. Must be pure and synchronous.
   *
   * @returns `undefined` if the template runs something else.
   */
  detect(containers: readonly TemplateContainer[]): MemberTarget | undefined;
}

const TEXT_LENGTH = 400;

function failed({ id, lagLimit }: MemberDetector, how: string): DetectedApp {
  const error = `The member health provider ${id} ${how}. Fix or remove its backend module.`;
  return { kind: 'other', settings: [], provider: { id, lagLimit, error } };
}

function readListener(
  value: unknown,
): Pick<AppEndpoint, 'scheme' | 'port'> | undefined {
  const { scheme, port } = asRecord(value) ?? {};
  const isPort =
    typeof port === 'number' &&
    Number.isInteger(port) &&
    port >= 1 &&
    port <= 65535;
  return isPort && (scheme === 'http' || scheme === 'https')
    ? { scheme, port }
    : undefined;
}

function readMemberList(value: unknown): AppEndpoint['memberList'] {
  const listener = readListener(value);
  const path = asRecord(value)?.path;
  return listener && typeof path === 'string' && isWebPath(path)
    ? { ...listener, path }
    : undefined;
}

/** Copies the known fields, because the provider is not this plugin's code. */
function readTarget(
  detector: MemberDetector,
  value: unknown,
  containers: readonly TemplateContainer[],
): DetectedApp {
  const target = asRecord(value) ?? {};
  const nameOf = (name: unknown) =>
    containers.find(it => it.name === name)?.name;
  const endpoint = asRecord(target.endpoint) ?? {};
  const container = nameOf(endpoint.container);
  const listener = readListener(endpoint);
  const memberList = readMemberList(endpoint.memberList);
  if (!container || !listener || (endpoint.memberList && !memberList)) {
    return failed(detector, 'returned an invalid endpoint');
  }
  const directory = asRecord(target.data);
  const path = asName(directory?.path, 256);
  const holder = nameOf(directory?.container);
  const data = holder && path?.startsWith('/') && { container: holder, path };
  if (target.data !== undefined && !data) {
    return failed(detector, 'returned an invalid data directory');
  }
  const text = (key: keyof MemberTarget) => asText(target[key], TEXT_LENGTH);
  return {
    kind: 'other',
    settings: [],
    endpoint: { container, ...listener, ...(memberList && { memberList }) },
    ...(data && { data }),
    provider: {
      id: detector.id,
      lagLimit: detector.lagLimit,
      hasReadinessProbe: containers.some(
        it => it.name === container && it.readinessProbe,
      ),
      ...(containers.some(
        ({ name, readinessProbe: probe }) =>
          name === container && probe?.words.length === 0 && !probe.httpPath,
      ) && { isReadyByPort: true }),
      accessProblem: text('accessProblem'),
      accessHint: text('accessHint'),
      hasAllData: asFlag(target.hasAllData),
      isOptional: asFlag(target.isOptional),
      leavesOnStop: asFlag(target.leavesOnStop),
      addCommand: text('addCommand'),
      removeCommand: text('removeCommand'),
      scaleHint: text('scaleHint'),
    },
  };
}

/** Whether a provider also claims a template that runs no known app. */
function claimsAnything(detector: MemberDetector): boolean {
  const containers = [{ name: 'unrelated', image: 'unrelated' }];
  try {
    return Boolean(
      detector.detect(readTemplateContainers({ spec: { containers } })),
    );
  } catch {
    return false;
  }
}

function detectOne(
  detector: MemberDetector,
  containers: readonly TemplateContainer[],
): DetectedApp | undefined {
  // If a provider fails on every template, only the name shows which apps are its own.
  const isOwn = () =>
    containers.some(({ name, imageName }) =>
      [name, imageName].includes(detector.id),
    );
  try {
    // A copy, so that a provider cannot change what the next provider sees.
    const target: unknown = detector.detect(structuredClone(containers));
    if (!target) return undefined;
    const app = readTarget(detector, target, containers);
    const isForeign =
      app.provider?.error && !isOwn() && claimsAnything(detector);
    return isForeign ? undefined : app;
  } catch {
    return isOwn()
      ? failed(detector, 'failed to read the pod template')
      : undefined;
  }
}

/**
 * The app of the first provider that recognizes the containers. A provider that
 * fails takes no app from one that works.
 */
export function detectByProviders(
  detectors: readonly MemberDetector[],
  containers: readonly TemplateContainer[],
): DetectedApp | undefined {
  const apps = detectors.flatMap(it => detectOne(it, containers) ?? []);
  return apps.find(({ provider }) => !provider?.error) ?? apps[0];
}
