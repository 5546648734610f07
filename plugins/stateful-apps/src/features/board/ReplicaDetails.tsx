import { makeStyles } from '@material-ui/core/styles';
import { FactList } from '../../components/FactLine';
import { useFactNavigation } from '../../components/useFactNavigation';
import { toneColor } from '../../components/useToneStyles';
import { BoardModel, IdentityModel } from './model/board';

const useStyles = makeStyles(
  theme => ({
    list: { margin: 0, fontFamily: theme.typography.fontFamily },
    row: {
      display: 'grid',
      gridTemplateColumns: '128px minmax(0, 1fr)',
      padding: theme.spacing(1.25, 0),
      borderBottom: `1px solid ${theme.palette.divider}`,
      '& dt': {
        fontSize: '0.8125rem',
        fontWeight: 600,
        color: toneColor('quiet', theme),
      },
      '& dd': { margin: 0 },
    },
  }),
  { name: 'StatefulAppsReplicaDetails' },
);

/** Every fact about one replica, including the identifiers that the board omits. */
export function ReplicaDetails(props: {
  identity: IdentityModel;
  aspects: BoardModel['aspects'];
  asOf: string;
}) {
  const classes = useStyles();
  const navigation = useFactNavigation<HTMLDListElement>();
  return (
    <dl {...navigation} className={classes.list}>
      {props.aspects.map(({ aspect, label }) => (
        <div key={aspect} className={classes.row}>
          <dt>{label}</dt>
          <dd>
            <FactList facts={props.identity.cells[aspect]} asOf={props.asOf} />
          </dd>
        </div>
      ))}
    </dl>
  );
}
