import { makeStyles } from '@material-ui/core/styles';
import { FactList } from '../../components/FactLine';
import { Section } from '../../components/Section';
import { useFactNavigation } from '../../components/useFactNavigation';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { Fact } from '../../model/Fact';

const useStyles = makeStyles(
  theme => ({
    list: {
      display: 'grid',
      gridTemplateColumns: 'repeat(auto-fill, minmax(220px, 1fr))',
      gap: theme.spacing(1.5, 3),
      margin: theme.spacing(1, 0, 0),
    },
    label: {
      fontSize: '0.75rem',
      fontWeight: 600,
      color: toneColor('quiet', theme),
    },
    value: { margin: 0 },
  }),
  { name: 'StatefulAppsSet' },
);

/** The StatefulSet's own spec and status. */
export function SetSection(props: {
  rows: Array<{ label: string; facts: Fact[] }>;
  asOf: string;
}) {
  const classes = useStyles();
  const t = useText();
  const navigation = useFactNavigation<HTMLDListElement>();
  return (
    <Section title={t('board.set.title')}>
      <dl {...navigation} className={classes.list}>
        {props.rows.map(({ label, facts }) => (
          <div key={label}>
            <dt className={classes.label}>{label}</dt>
            <dd className={classes.value}>
              <FactList facts={facts} asOf={props.asOf} />
            </dd>
          </div>
        ))}
      </dl>
    </Section>
  );
}
