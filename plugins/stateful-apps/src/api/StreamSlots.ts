const RENEW_MS = 5_000;
/** A window that crashes releases nothing. */
const EXPIRY_MS = 3 * RENEW_MS;

const PAUSE_KEY = 'stateful-apps.stream.pause';

/** The `storage` event reaches only other windows. */
const pauseListeners = new Set<() => void>();

const isMarked = (key: string): boolean =>
  Math.abs(Date.now() - Number(localStorage.getItem(key))) < EXPIRY_MS;

function ifStorageWorks(write: () => void): void {
  try {
    write();
  } catch {
    // Without storage, only this window's streams can be counted.
  }
}

/** Closes the streams of all windows for a while, to free their connections. The pages poll meanwhile. */
export function pauseStreams(): void {
  ifStorageWorks(() => localStorage.setItem(PAUSE_KEY, String(Date.now())));
  for (const listener of [...pauseListeners]) listener();
}

/** Pauses the streams while this window is visible, until the returned function is called. */
export function pauseStreamsWhileVisible(): () => void {
  const resume = () => ifStorageWorks(() => localStorage.removeItem(PAUSE_KEY));
  const renew = () => document.hidden || pauseStreams();
  const onChange = () => (document.hidden ? resume() : pauseStreams());
  renew();
  const timer = setInterval(renew, RENEW_MS);
  document.addEventListener('visibilitychange', onChange);
  return () => {
    clearInterval(timer);
    document.removeEventListener('visibilitychange', onChange);
    resume();
  };
}

function onPause(listener: () => void): () => void {
  const onStorage = ({ key, newValue }: StorageEvent) =>
    key === PAUSE_KEY && newValue && listener();
  pauseListeners.add(listener);
  window.addEventListener('storage', onStorage);
  return () => {
    pauseListeners.delete(listener);
    window.removeEventListener('storage', onStorage);
  };
}

/** Takes one of the slots of all windows. Web Locks would be simpler, but plain HTTP lacks them. */
function takeShared(max: number): (() => void) | undefined {
  const key = Array.from(
    { length: max },
    (_, at) => `stateful-apps.stream.${at}`,
  ).find(it => !isMarked(it));
  if (!key || isMarked(PAUSE_KEY)) return undefined;
  let mark: string;
  const renew = () => {
    mark = String(Date.now());
    localStorage.setItem(key, mark);
  };
  const isOwn = () => localStorage.getItem(key) === mark;
  renew();
  const timer = setInterval(() => isOwn() && renew(), RENEW_MS);
  const release = () => {
    clearInterval(timer);
    window.removeEventListener('pagehide', release);
    if (isOwn()) localStorage.removeItem(key);
  };
  window.addEventListener('pagehide', release);
  return release;
}

/** The streams that may be open at once. */
export class StreamSlots {
  #taken = 0;

  /** @param isShared - Whether the limit covers all windows, as the browser's limit of connections does. */
  constructor(
    private readonly max: number,
    private readonly isShared = false,
  ) {}

  /**
   * Takes a slot and returns its release function, or `undefined` if no slot is free.
   *
   * @param close - Called if the stream must give up its connection.
   */
  take(close: () => void = () => {}): (() => void) | undefined {
    if (this.#taken === this.max) return undefined;
    let release: (() => void) | undefined = () => {};
    try {
      if (this.isShared) release = takeShared(this.max);
    } catch {
      // Without storage, only this window's streams can be counted.
    }
    if (!release) return undefined;
    this.#taken += 1;
    const unsubscribe = onPause(close);
    return () => {
      unsubscribe();
      this.#taken -= 1;
      release();
    };
  }
}
