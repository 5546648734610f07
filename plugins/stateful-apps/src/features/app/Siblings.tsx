import { Link } from '@backstage/core-components';
import Box from '@material-ui/core/Box';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { appPagePath } from '@stateful-apps/backstage-plugin-common/internal';
import { Fragment } from 'react';
import { useText } from '../../hooks/useText';

/** The StatefulSets that belong with this one, linked if the viewer may read them. */
export function Siblings({ view: { ref, siblings } }: { view: AppView }) {
  const t = useText();
  if (!siblings) return null;
  return (
    <Box px={2} py={1} fontSize="0.875rem">
      {t('board.siblings')}
      {siblings.map(({ name, readyPods, isReadable }, index) => (
        <Fragment key={name}>
          {index > 0 ? ', ' : ' '}
          {isReadable ? (
            <Link underline="always" to={appPagePath({ ...ref, name })}>
              {name}
            </Link>
          ) : (
            name
          )}{' '}
          {t('board.siblingReady', { ready: String(readyPods) })}
        </Fragment>
      ))}
    </Box>
  );
}
