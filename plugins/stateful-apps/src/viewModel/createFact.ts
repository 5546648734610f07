import { Fact, FactSource } from '../model/Fact';
import { visibleSentence } from './visibleSentence';

/** A plain fact; `more` changes what is special about it. Instants in its words become those of the reader's clock. */
export function createFact(
  key: string,
  text: string,
  source: FactSource | FactSource[],
  more: Partial<Fact> = {},
): Fact {
  return {
    tone: 'plain',
    ...more,
    key,
    text: visibleSentence(text),
    detail:
      more.detail === undefined ? undefined : visibleSentence(more.detail),
    sources: Array.isArray(source) ? source : [source],
  };
}
