import { projectPatroni } from '../common';
import { assessWithClock } from '../status/assessApp';
import { chartApp } from './chartApp';
import RECORDED from './patroniAnnotations.json';

/** Gives a pod a recorded annotation, with some fields changed. */
export function annotate(inputs, ordinal, version, name, fields = {}) {
  const status = {
    ...RECORDED[version][name],
    timeline: 2,
    xlog_location: 1000,
    ...fields,
  };
  inputs.pods[ordinal].patroni = projectPatroni({
    status: JSON.stringify(status),
  });
  inputs.pods[ordinal].labels = {
    ...inputs.pods[ordinal].labels,
    role: status.role,
  };
}

/** A healthy, idle Patroni named `db`. */
export function patroniApp({ version = '4', primary = 0, ...options } = {}) {
  const inputs = chartApp({ replicas: 3, ...options });
  for (const ordinal of inputs.pods.keys())
    annotate(
      inputs,
      ordinal,
      version,
      ordinal === primary ? 'primary' : 'replica',
    );
  return inputs;
}

/** Assesses the app every ten seconds, while the positions of these pods advance. Returns the views. */
export function observe(inputs, seconds, advancing = []) {
  return Array.from({ length: seconds / 10 }, () => {
    inputs.now = new Date(Date.parse(inputs.now) + 10_000).toISOString();
    for (const ordinal of advancing)
      inputs.pods[ordinal].patroni.position += 100;
    const { view, replicationClock } = assessWithClock(inputs, 1);
    Object.assign(inputs, { replicationClock, previous: view });
    return view;
  });
}
