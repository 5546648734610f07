import { makeStyles } from '@material-ui/core/styles';
import { FactList } from '../../components/FactLine';
import { toneColor } from '../../components/useToneStyles';
import { Fact } from '../../model/Fact';

const useStyles = makeStyles(
  theme => ({
    root: {
      display: 'flex',
      flexWrap: 'wrap',
      alignItems: 'center',
      gap: theme.spacing(0, 1.25),
    },
    lead: { fontSize: '0.8125rem', color: toneColor('quiet', theme) },
  }),
  { name: 'StatefulAppsInlineFacts' },
);

/** The facts of one cell on one line, as far as they fit. */
export function InlineFacts(props: {
  facts: Fact[] | undefined;
  asOf: string;
  /** Text before the facts. */
  lead?: string;
}) {
  const classes = useStyles();
  return (
    <div className={classes.root}>
      {props.lead && <span className={classes.lead}>{props.lead}</span>}
      <FactList facts={props.facts} asOf={props.asOf} />
    </div>
  );
}
