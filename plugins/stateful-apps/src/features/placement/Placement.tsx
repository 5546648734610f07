import Typography from '@material-ui/core/Typography';
import { makeStyles } from '@material-ui/core/styles';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';
import { placesModel } from './model';
import { Section } from '../../components/Section';
import { SmallTable } from '../../components/SmallTable';
import { ToneIcon } from '../../components/ToneIcon';
import { useToneStyles } from '../../components/useToneStyles';
import { PlacedIdentities } from '../../components/places/PlacedIdentities';

const useStyles = makeStyles(
  theme => ({
    verdict: {
      display: 'flex',
      gap: theme.spacing(1),
      margin: theme.spacing(0.5, 0),
      fontSize: '0.875rem',
    },
    icon: { fontSize: '1.25rem', flex: 'none' },
    word: { fontWeight: 700 },
    // Else a long row of identities would break the names beside it.
    table: { maxWidth: 860, '& td:not(:last-child)': { width: '20%' } },
  }),
  { name: 'StatefulAppsPlaces' },
);

/** Nodes and zones against identities, and whether one node may take several of them. */
export function Placement({ view }: { view: AppView }) {
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const { verdict, nodes, notPlaced } = placesModel(view, t);
  if (nodes.length === 0) return null;
  return (
    <Section title={t('places.title')} description={t('places.description')}>
      {verdict && (
        <Typography className={classes.verdict}>
          <ToneIcon
            tone={verdict.tone}
            className={`${classes.icon} ${tones[verdict.tone]}`}
          />
          <span>
            <span className={`${classes.word} ${tones[verdict.tone]}`}>
              {verdict.word}.
            </span>{' '}
            {verdict.sentence}
          </span>
        </Typography>
      )}
      <div className={classes.table}>
        <SmallTable
          label={t('places.title')}
          columns={[t('places.zone'), t('places.node'), t('places.identities')]}
          rows={nodes.map(({ node, zone, trouble, identities }) => ({
            key: node,
            cells: [
              zone,
              trouble ? `${node} (${trouble})` : node,
              <PlacedIdentities key={node} identities={identities} />,
            ],
          }))}
        />
      </div>
      {notPlaced.length > 0 && (
        <Typography variant="body2">
          {t('places.notPlaced', { names: notPlaced.join(', ') })}
        </Typography>
      )}
    </Section>
  );
}
