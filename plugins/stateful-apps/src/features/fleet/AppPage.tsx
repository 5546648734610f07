import { EntityRefLink } from '@backstage/plugin-catalog-react';
import { makeStyles } from '@material-ui/core/styles';
import {
  ANNOTATION_STATEFULSET,
  AppRef,
  LABEL_ENTITY,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { CopyButton } from '../../components/CopyButton';
import { toneColor } from '../../components/useToneStyles';

const useStyles = makeStyles(
  theme => ({
    root: {
      fontFamily: theme.typography.fontFamily,
      fontSize: '0.875rem',
      color: toneColor('quiet', theme),
      overflowWrap: 'anywhere',
    },
    line: { color: theme.palette.text.primary },
  }),
  { name: 'StatefulAppsAppOwner' },
);

/** The entities of an app, or the line by which one would claim it. */
export function AppOwner(props: { app: AppRef; entityRefs: string[] }) {
  const { app, entityRefs } = props;
  const classes = useStyles();
  const t = useText();
  if (entityRefs.length > 0) {
    return (
      <div className={classes.root}>
        {entityRefs.map(ref => (
          <div key={ref}>
            <EntityRefLink entityRef={ref} />
          </div>
        ))}
      </div>
    );
  }
  const claimLine = `${ANNOTATION_STATEFULSET}: ${stringifyAppRef(app)}`;
  return (
    <div className={classes.root}>
      {t('fleet.claimHint')}{' '}
      <code className={classes.line}>{visibleText(claimLine)}</code>
      <CopyButton
        text={claimLine}
        label={t('fleet.claimLine', { app: visibleText(app.name) })}
      />
      <div>
        {t('fleet.ownersHint')}{' '}
        <code className={classes.line}>
          {LABEL_ENTITY}: component.{'<namespace>.<name>'}
        </code>
      </div>
    </div>
  );
}
