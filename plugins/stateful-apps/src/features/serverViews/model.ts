import {
  GossipSight,
  ServerAnswers,
  ServerViewField,
  ServerViewsView,
} from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../model/appearance';
import { formatTime } from '../../model/format';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

/** One value that a server reported. */
export interface AnswerCell {
  key: string;
  text: string;
  tone: Tone;
  /** A second line. */
  detail?: string;
  /** Whether the value differs from the other servers' values. */
  differs: boolean;
}

/** A table with one row per server. */
export interface AnswerTable {
  title: string;
  columns: string[];
  rows: Array<{ key: string; name: string; cells: AnswerCell[] }>;
  note?: string;
}

/** The server views, ready to be shown. */
export interface ServerViewsModel {
  /** Whether the servers agree, and which server they are compared with. */
  summary: { tone: Tone; text: string };
  differences: Array<{ key: string; sentence: string; explanation: string }>;
  /** The gossip table. Omitted if no server reported its members. */
  sights?: AnswerTable;
  raft?: AnswerTable;
  notTold: string[];
}

const SIGHT_TONES: Record<GossipSight['status'], Tone> = {
  alive: 'good',
  leaving: 'busy',
  left: 'warn',
  failed: 'bad',
  unknown: 'unknown',
  absent: 'warn',
};

export function serverViewsModel(
  views: ServerViewsView,
  t: Translate,
): ServerViewsModel {
  const { differences, notTold } = views;
  const answered = views.servers.filter(({ at }) => at !== undefined);
  return {
    summary: summaryOf(views, answered, t),
    differences: differences.map(({ sentence, explanation }, index) => ({
      key: `${index}/${sentence}`,
      sentence: visibleText(sentence),
      explanation: visibleText(explanation),
    })),
    ...(views.members.length > 0 && { sights: sightTable(views, answered, t) }),
    ...(answered.length > 0 && { raft: raftTable(views, answered, t) }),
    notTold: notTold.map(({ servers, why }) =>
      visibleText(t('serverViews.of', { names: servers.join(', '), why })),
    ),
  };
}

function summaryOf(
  { comparedWith, differences }: ServerViewsView,
  answered: ServerAnswers[],
  t: Translate,
): ServerViewsModel['summary'] {
  if (answered.length === 0) {
    return { tone: 'unknown', text: t('serverViews.nobody') };
  }
  if (!comparedWith) {
    const name = visibleText(answered[0].name);
    return { tone: 'unknown', text: t('serverViews.alone', { name }) };
  }
  const name = visibleText(comparedWith.name);
  const basis = t(
    comparedWith.leads
      ? 'serverViews.withLeader'
      : 'serverViews.withLongestLog',
    { name },
  );
  return differences.length > 0
    ? { tone: 'warn', text: basis }
    : { tone: 'good', text: `${t('serverViews.agree')} ${basis}` };
}

/** Whether a server's value differs from the other servers' values. */
function differs(
  { differences }: ServerViewsView,
  { ordinal }: ServerAnswers,
  field: ServerViewField,
  member?: string,
): boolean {
  return differences.some(
    it =>
      it.servers.includes(ordinal) &&
      it.fields.includes(field) &&
      it.member === member,
  );
}

function sightTable(
  views: ServerViewsView,
  answered: ServerAnswers[],
  t: Translate,
): AnswerTable {
  const { members, otherClients: count } = views;
  return {
    title: t('serverViews.sights.title'),
    columns: [
      t('serverViews.sights.server'),
      ...members.map(name => visibleText(name)),
    ],
    rows: answered.map(server => ({
      key: String(server.ordinal),
      name: t('serverViews.sights.by', { name: visibleText(server.name) }),
      cells: members.map((name, column) => ({
        key: name,
        ...sightOf(server.members?.[column], t),
        differs: differs(views, server, 'members', name),
      })),
    })),
    ...(count > 0 && { note: t('serverViews.sights.clients', { count }) }),
  };
}

function sightOf(sight: GossipSight | undefined, t: Translate) {
  if (!sight) {
    return { text: t('serverViews.untold'), tone: 'unknown' as const };
  }
  const { status, address } = sight;
  return {
    text:
      status === 'absent'
        ? t('serverViews.sights.absent')
        : t(`board.member.gossipState.${status}`),
    tone: SIGHT_TONES[status],
    ...(address && {
      detail: t('serverViews.sights.at', { address: visibleText(address) }),
    }),
  };
}

function raftTable(
  views: ServerViewsView,
  answered: ServerAnswers[],
  t: Translate,
): AnswerTable {
  const fields = ['state', 'leader', 'term', 'log', 'peers'] as const;
  return {
    title: t('serverViews.raft.title'),
    columns: [
      t('serverViews.raft.server'),
      ...fields.map(field => t(`serverViews.raft.${field}`)),
      t('serverViews.raft.at'),
    ],
    rows: answered.map(server => {
      const texts = raftTexts(server, t);
      const at = {
        text: formatTime(server.at!, { seconds: true }),
        tone: 'quiet' as const,
      };
      return {
        key: String(server.ordinal),
        name: visibleText(server.name),
        cells: [
          ...fields.map(field => ({
            key: field,
            text: visibleText(texts[field] ?? t('serverViews.untold')),
            tone:
              texts[field] === undefined
                ? ('unknown' as const)
                : ('plain' as const),
            differs: differs(views, server, field),
          })),
          { key: 'at', ...at, differs: false },
        ],
      };
    }),
  };
}

/**
 * A server's Raft values as text. Values that it did not report are
 * `undefined`.
 */
function raftTexts(server: ServerAnswers, t: Translate) {
  const { state, leader, term, lastIndex, lastTerm, peers } = server;
  const names = peers?.map(({ name, voter }) =>
    voter === false ? t('serverViews.raft.noVote', { name }) : name,
  );
  return {
    state: state && t(`serverViews.raft.states.${state}`),
    leader: leader === '' ? t('serverViews.raft.noLeader') : leader,
    term: term === undefined ? undefined : String(term),
    log: logText(lastIndex, lastTerm, t),
    peers: names && (names.join(', ') || t('serverViews.raft.noPeers')),
  };
}

function logText(
  index: number | undefined,
  term: number | undefined,
  t: Translate,
): string | undefined {
  if (index === 0) return t('serverViews.raft.empty');
  if (index === undefined || term === undefined) return index?.toString();
  const entry = { index: String(index), term: String(term) };
  return t('serverViews.raft.entry', entry);
}
