import { checkHtml, htmlCost, MAX_HTML_COST } from './checkHtml';

/** A ConfigMap may have 1 MiB with all that belongs to it. */
const TOTAL_BYTES = 900_000;

/** One thing that is wrong with the pages. @internal */
export interface PageProblem {
  /** Left out where it is about all of them. */
  ordinal?: string;
  sentence: string;
}

/**
 * Whether pages by ordinal can be served: each for an ordinal that there is,
 * small and still, and together small enough for one ConfigMap. To look through
 * all of them takes no longer than through one.
 *
 * @internal
 */
export function checkPages(
  pages: Readonly<Record<string, string>>,
  replicas: number,
): PageProblem[] {
  const problems: PageProblem[] = [];
  const cost = Object.values(pages).reduce(
    (sum, html) => sum + htmlCost(html),
    0,
  );
  if (cost > MAX_HTML_COST) {
    return [
      {
        sentence:
          'The pages have too many tags together, or attributes in one tag, to be looked through. Serve them from a git repository.',
      },
    ];
  }
  let total = 0;
  for (const [ordinal, html] of Object.entries(pages)) {
    total += new TextEncoder().encode(html).length;
    const known =
      /^(?:0|[1-9]\d?)$/.test(ordinal) && Number(ordinal) < replicas;
    const sentence = known
      ? checkHtml(html)
      : `There is no identity ${JSON.stringify(
          ordinal.slice(0, 20),
        )}: with ${replicas} replicas, ordinals are 0 to ${replicas - 1}.`;
    if (sentence) problems.push({ ordinal, sentence });
  }
  if (Object.keys(pages).length === 0) {
    problems.push({ sentence: 'There is no page: give one for ordinal "0".' });
  }
  if (total > TOTAL_BYTES) {
    problems.push({
      sentence: `The pages have ${total} bytes together; a ConfigMap holds ${TOTAL_BYTES}. Serve them from a git repository.`,
    });
  }
  return problems;
}
