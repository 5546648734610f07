import { EventFacts } from '../model';

/** The kubelet's events that quote the command or the output of a probe or hook. */
const QUOTING = /^(?:Unhealthy|ProbeWarning|Failed\w+Hook)$/;

/** An event's message, as every viewer of the app may read it. */
export function publicMessage({ reason, message }: EventFacts): string {
  return QUOTING.test(reason) ? `see the pod's ${reason} event` : message;
}

/**
 * How releases up to 0.3.0 stored such text. These sentences are a storage format.
 * Output can contain any delimiter and can be truncated, so a match runs to the
 * end of the text.
 */
const STORED = [
  / ?The kubelet last reported "[^]*/,
  /(?:Readiness|Liveness|Startup) probe (?:failed|errored|warning)\b[^:.]*:[^]*/,
  /(?:Exec|HTTP) lifecycle hook [^]*/,
];

/** Copies JSON data without the `output` of notes, and without the probe and hook text that earlier releases stored in it. @internal */
export function withoutStoredOutput<T extends object>(data: T): T {
  const json = JSON.stringify(data);
  if (!/The kubelet last| probe | lifecycle hook |"output":/.test(json))
    return data;
  return JSON.parse(json, (key, value) => {
    if (key === 'output') return undefined;
    return typeof value === 'string'
      ? STORED.reduce(
          (text, quote) =>
            text.replace(quote, ' (The output requires the logs permission.)'),
          value,
        )
      : value;
  });
}
