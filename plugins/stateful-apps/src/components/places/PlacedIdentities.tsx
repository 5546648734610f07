import { makeStyles } from '@material-ui/core/styles';
import { PlacedIdentity } from '../../features/placement/model';
import { toneColor } from '../useToneStyles';

const useStyles = makeStyles(
  theme => ({
    list: {
      display: 'flex',
      flexWrap: 'wrap',
      gap: theme.spacing(0.5, 1),
      margin: 0,
      padding: 0,
      listStyle: 'none',
    },
    item: {
      display: 'inline-flex',
      alignItems: 'center',
      gap: theme.spacing(0.75),
      padding: theme.spacing(0.25, 1),
      border: `1px solid ${theme.palette.divider}`,
      borderRadius: theme.shape.borderRadius,
    },
    // Only the volume is here: the pod is elsewhere, or nowhere.
    away: { borderStyle: 'dashed', color: toneColor('quiet', theme) },
    what: { color: toneColor('quiet', theme) },
    sign: { width: 12, height: 12, flex: 'none' },
  }),
  { name: 'StatefulAppsPlacedIdentities' },
);

/** The identities of one node: a disc for a pod, a cylinder for a volume, and both in words. */
export function PlacedIdentities(props: { identities: PlacedIdentity[] }) {
  const classes = useStyles();
  return (
    <ul className={classes.list}>
      {props.identities.map(({ name, hasPod, hasVolume, what }) => (
        <li
          key={name}
          className={`${classes.item} ${hasPod ? '' : classes.away}`}
        >
          {hasPod && (
            <svg viewBox="0 0 12 12" className={classes.sign} aria-hidden>
              <circle cx="6" cy="6" r="5" fill="currentColor" />
            </svg>
          )}
          {hasVolume && (
            <svg viewBox="0 0 12 12" className={classes.sign} aria-hidden>
              <path
                d="M1.5 3v6c0 1.2 2 2 4.5 2s4.5-.8 4.5-2V3M1.5 3c0 1.2 2 2 4.5 2s4.5-.8 4.5-2S8.5 1 6 1 1.5 1.8 1.5 3Z"
                fill="none"
                stroke="currentColor"
                strokeWidth="1.25"
              />
            </svg>
          )}
          <span>
            {name} <span className={classes.what}>{what}</span>
          </span>
        </li>
      ))}
    </ul>
  );
}
