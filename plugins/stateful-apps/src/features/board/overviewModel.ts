import { Fact } from '../../model/Fact';
import { Translate } from '../../translations/Translate';
import { BoardAspect, BoardModel, IdentityModel } from './model/board';

const ROW_ORDER: BoardAspect[] = [
  'role',
  'member',
  'page',
  'volumes',
  'pod',
  'place',
  'seenAlive',
  'name',
];

/** Rows that only the drawer shows, unless a replica has a problem in them. */
const ONLY_WITH_PROBLEMS: BoardAspect[] = ['name', 'seenAlive'];

/** Keys of the facts that only the drawer shows. */
const DRAWER_ONLY = [
  'ip',
  'index',
  'contact',
  'nodeId',
  'build',
  'hash',
  'name',
];

/** A shared fact names the sources of this many replicas, to keep its tooltip short. */
const MAX_SHARED_SOURCES = 3;

/** The board with few facts per replica. */
export interface OverviewModel extends BoardModel {
  /** Rows that are the same for all replicas. They are not among `aspects`. */
  shared: Array<{ aspect: BoardAspect; label: string; facts: Fact[] }>;
}

/** Condenses the board: identifiers are dropped, and what all replicas share is stated once. */
export function overviewModel(board: BoardModel, t: Translate): OverviewModel {
  const identities = board.identities.map((identity): IdentityModel => ({
    ...identity,
    cells: Object.fromEntries(
      board.aspects.map(({ aspect }) => [
        aspect,
        aspect === 'volumes'
          ? keyVolumeFacts(identity, t)
          : keyFacts(identity.cells[aspect] ?? [], t),
      ]),
    ),
  }));
  const overview: OverviewModel = { identities, aspects: [], shared: [] };
  const rows = ROW_ORDER.flatMap(name =>
    board.aspects.filter(({ aspect }) => aspect === name),
  );
  for (const row of rows) {
    const cells = identities.map(identity => identity.cells[row.aspect] ?? []);
    const isGood = cells.flat().every(({ tone }) => tone === 'good');
    if (isGood && ONLY_WITH_PROBLEMS.includes(row.aspect)) continue;
    // A shared row is drawn below the others, so only the last can be one without moving.
    const facts = row.aspect === 'name' && sharedFacts(cells);
    if (facts) overview.shared.push({ ...row, facts });
    else overview.aspects.push(row);
  }
  return overview;
}

function sharedFacts(cells: Fact[][]): Fact[] | undefined {
  const texts = cells.map(facts =>
    JSON.stringify(facts.map(({ text, tone }) => [text, tone])),
  );
  if (cells.length < 2 || new Set(texts).size > 1) return undefined;
  return cells[0].map((fact, at) => {
    const sources = cells.flatMap(facts => facts[at].sources);
    const distinct = new Map(sources.map(it => [it.object + it.field, it]));
    return {
      ...fact,
      sources: [...distinct.values()].slice(0, MAX_SHARED_SOURCES),
    };
  });
}

function keyFacts(facts: Fact[], t: Translate): Fact[] {
  // A failed query is left to the drawer if the Raft state is known anyway.
  const isKnown = facts.some(
    ({ key, tone }) => key === 'raft' && tone !== 'unknown',
  );
  return facts
    .filter(({ key }) => !DRAWER_ONLY.includes(key))
    .filter(({ key }) => key !== 'error' || !isKnown)
    .filter(({ key, tone }) => key !== 'restarts' || tone !== 'quiet')
    .map(fact => {
      if (fact.key === 'replaced') {
        return { ...fact, text: t('overview.replaced'), since: undefined };
      }
      return fact.key === 'error'
        ? { ...fact, text: t('overview.queryFailed'), detail: fact.text }
        : fact;
    });
}

/** Each PVC with its size and usage, the durability of other data, and all problems. */
function keyVolumeFacts(
  { cells, isDurable }: IdentityModel,
  t: Translate,
): Fact[] {
  const facts = cells.volumes ?? [];
  const result = facts.flatMap((fact, at): Fact[] => {
    const { key, tone, text, brief } = fact;
    const hasClaim = facts.some(it => it.key === `${key.split('/')[0]}/claim`);
    if (hasClaim && brief) return [{ ...fact, text: brief, detail: text }];
    // The disk and the Volumes sub-tab show the durability of the PVCs.
    if (hasClaim && key.endsWith('/survival') && (isDurable || tone === 'good'))
      return [];
    if (key.endsWith('/why')) return [fact];
    if (tone === 'quiet' || key.endsWith('/path')) return [];
    if (key.endsWith('/used') && tone === 'unknown')
      return [{ ...fact, tone: 'quiet' }];
    if (!key.endsWith('/survival')) return [fact];
    // The dashed disk and the protection already warn. The path only tells several volumes apart.
    if (facts.filter(it => it.key.endsWith('/path')).length === 1)
      return [{ ...fact, tone: 'quiet' }];
    const path = facts[at - 1].text;
    return [{ ...fact, text: t('overview.volume', { path, survival: text }) }];
  });
  // Without a data volume, the remaining facts show that.
  return result.length > 0 ? result : facts.slice(0, 2);
}
