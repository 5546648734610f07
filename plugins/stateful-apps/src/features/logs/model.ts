import { ShownLogEntry } from '../../hooks/logs/LogData';
import { LogTopic, logTopicOf } from '../../viewModel/logTopicOf';

/** Which entries to show; an empty choice is no choice. */
export interface LogSelection {
  /** Part of a line, of a pod's name or of a container's, or `started` and `ended`; letter case does not count. */
  search: string;
  pods: readonly string[];
  topics: readonly LogTopic[];
}

/** The entries that match. A gap is shown unless a text is looked for. */
export function selectLogEntries(
  entries: readonly ShownLogEntry[],
  { search, pods, topics }: LogSelection,
): readonly ShownLogEntry[] {
  const wanted = search.toLowerCase();
  if (!wanted && pods.length === 0 && topics.length === 0) return entries;
  return entries.filter(({ pod, container, note = '', text, leftOut }) => {
    if (leftOut) return !wanted;
    if (pods.length > 0 && !pods.includes(pod)) return false;
    if (topics.length > 0) {
      const topic = logTopicOf(text);
      if (!topic || !topics.includes(topic)) return false;
    }
    // The page shows the note `ended` as "exited".
    const shown = note === 'ended' ? 'ended exited' : note;
    return `${pod} ${container} ${shown} ${text}`
      .toLowerCase()
      .includes(wanted);
  });
}
