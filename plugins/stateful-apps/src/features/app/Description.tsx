import Box from '@material-ui/core/Box';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { DescriptionSource } from '@stateful-apps/backstage-plugin-common/internal';
import { useText } from '../../hooks/useText';

/** How the replicas of an app relate, and where each fact comes from. */
export function Description({ view: { description } }: { view: AppView }) {
  const t = useText();
  if (!description) return null;
  const { members, votes, data, volumes } = description;
  const from = (fact: string, source: DescriptionSource) =>
    `${fact} (${t(`board.description.source.${source}`)}).`;
  const isShared = members > 1;
  const facts = [
    isShared
      ? t('board.description.members', { members: String(members) })
      : t('board.description.single'),
    isShared &&
      (votes
        ? from(
            t(`board.description.${votes.value ? 'votes' : 'noVotes'}`),
            votes.source,
          )
        : t('board.description.votesUnknown')),
    (isShared || data?.value === 'none') &&
      (data
        ? from(t(`board.description.data.${data.value}`), data.source)
        : t('board.description.dataUnknown')),
    volumes &&
      from(
        t('board.description.volumes', { names: volumes.value.join(', ') }),
        volumes.source,
      ),
  ];
  return (
    <Box px={2} py={1} fontSize="0.875rem">
      {facts.filter(Boolean).join(' ')}
    </Box>
  );
}
