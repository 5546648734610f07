import { makeStyles } from '@material-ui/core/styles';
import {
  AppView,
  pointBackCommand,
} from '@stateful-apps/backstage-plugin-common';
import { useText } from '../hooks/useText';
import { visibleText } from '../model/text';
import { CopyButton } from './CopyButton';
import { toneColor } from './useToneStyles';

const useStyles = makeStyles(
  theme => ({
    root: {
      padding: theme.spacing(1, 2),
      borderBottom: `1px solid ${theme.palette.divider}`,
      fontSize: '0.875rem',
      color: toneColor('quiet', theme),
      overflowWrap: 'anywhere',
    },
    text: { margin: 0 },
    command: { color: theme.palette.text.primary },
  }),
  { name: 'StatefulAppsOwnersNotTold' },
);

/** That the owners of an entity hear nothing of its app, as the StatefulSet does not name the entity, and how to change that. */
export function MissingEntityLinkNotice(props: {
  view: AppView;
  entityRef: string;
}) {
  const { view, entityRef } = props;
  const classes = useStyles();
  const t = useText();
  const { ref, entityRefs, pointedAt = entityRefs } = view;
  if (pointedAt.includes(entityRef)) return null;
  const command = pointBackCommand(ref, [...pointedAt, entityRef]);
  return (
    <div className={classes.root}>
      <p className={classes.text}>
        {t('board.owners.notTold', { entity: entityRef })}
      </p>
      <code className={classes.command}>{visibleText(command)}</code>
      <CopyButton text={command} label={t('board.owners.copy')} />
    </div>
  );
}
