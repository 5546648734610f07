import { useState } from 'react';
import { ShownLogEntry } from '../../hooks/logs/LogData';

/** What is shown of lines that go on coming. */
export interface PausedLogs {
  entries: readonly ShownLogEntry[];
  isHeld: boolean;
  /** Lines that came since they are held. */
  isNew: (entry: ShownLogEntry) => boolean;
  hold: () => void;
  follow: () => void;
  /** A reader who scrolls back wants to read in peace; at the end the lines go on. */
  onScroll: (isAtEnd: boolean) => void;
}

/** Lets the reader stop the lines while they go on coming. */
export function usePausedLogs(live: readonly ShownLogEntry[]): PausedLogs {
  const [held, setHeld] = useState<{
    entries: readonly ShownLogEntry[];
    isByScrolling: boolean;
  }>();
  const last = held?.entries.at(-1)?.time ?? '';
  return {
    entries: held?.entries ?? live,
    isHeld: held !== undefined,
    isNew: ({ time }) => held !== undefined && time > last,
    hold: () => setHeld({ entries: live, isByScrolling: false }),
    follow: () => setHeld(undefined),
    onScroll: isAtEnd => {
      if (!isAtEnd && !held) setHeld({ entries: live, isByScrolling: true });
      if (isAtEnd && held?.isByScrolling) setHeld(undefined);
    },
  };
}
