import { Exchange } from './Exchange';

/** The check-and-set index from `?cas=`, if any. */
export function casOf({ query }: Exchange): number | undefined {
  const cas = query.get('cas');
  return cas === null ? undefined : Number(cas);
}
