import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import { appendFileSync } from 'node:fs';
import {
  HistoryRecorder,
  PriorAppState,
} from '../../../plugins/stateful-apps-backend/src/records/HistoryRecorder';

/** Writes every assessment as a line of JSON, to one file per namespace. */
export class RecordingHistory extends HistoryRecorder {
  #directory = '';
  #namespaces: readonly string[] = [];

  writeTo(directory: string, namespaces: readonly string[]): this {
    this.#directory = directory;
    this.#namespaces = namespaces;
    return this;
  }

  override observe(inputs: AppInputs): PriorAppState {
    const memory = super.observe(inputs);
    const { namespace, name } = inputs.ref;
    if (!this.#namespaces.includes(namespace)) return memory;
    appendFileSync(
      `${this.#directory}/${namespace}.${name}.jsonl`,
      `${JSON.stringify({
        ...inputs,
        ...memory,
        previous: undefined,
        probes: [...inputs.probes.values()],
      })}\n`,
    );
    return memory;
  }
}
