import { makeStyles } from '@material-ui/core/styles';
import { HealthState } from '@stateful-apps/backstage-plugin-common';
import { decodeIdentityStates } from '@stateful-apps/backstage-plugin-common/internal';
import { useText } from '../hooks/useText';
import { Checked, stateAppearance } from '../model/appearance';
import { useToneStyles } from './useToneStyles';

const SIZE = 12;
/** Two rows of the fleet's column. */
const MAX_SQUARES = 8;

const useStyles = makeStyles(
  {
    root: {
      display: 'inline-flex',
      flexWrap: 'wrap',
      gap: 3,
      margin: 0,
      padding: 0,
      verticalAlign: 'middle',
    },
    square: { width: SIZE, height: SIZE, display: 'block' },
  },
  { name: 'StatefulAppsSquares' },
);

// Each state has its own shape, so that colour is not needed to tell them
// apart.
const SHAPES: Record<HealthState | 'ready', JSX.Element> = {
  healthy: (
    <rect x="1" y="1" width="10" height="10" rx="1.5" fill="currentColor" />
  ),
  ready: <circle cx="6" cy="6" r="5" fill="currentColor" />,
  healing: <path d="M6 0.5 11.5 6 6 11.5 0.5 6Z" fill="currentColor" />,
  unknown: (
    <rect
      x="1.75"
      y="1.75"
      width="8.5"
      height="8.5"
      rx="1.5"
      fill="none"
      stroke="currentColor"
      strokeWidth="1.5"
      strokeDasharray="2.5 1.75"
    />
  ),
  'needs-person': <path d="M6 0.5 11.75 11.25H0.25Z" fill="currentColor" />,
};

/** One small shape per replica, in ordinal order. */
export function ReplicaSquares(props: {
  identities: string;
  checked: Checked;
}) {
  const { checked } = props;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const identities = decodeIdentityStates(props.identities);
  if (identities.length === 0) return <>0</>;
  if (identities.length > MAX_SQUARES) {
    const counts = {
      healthy: String(identities.filter(it => it.state === 'healthy').length),
      total: String(identities.length),
    };
    return (
      <span
        title={t(
          checked === 'pods' ? 'board.podsReadyHint' : 'board.scrollHint',
          counts,
        )}
      >
        {t('fleet.healthyOf', counts)}
      </span>
    );
  }
  const label = identities
    .map(({ ordinal, state }) =>
      t('fleet.identityLabel', {
        ordinal: String(ordinal),
        state: stateAppearance(state, t, checked).word.toLocaleLowerCase(),
      }),
    )
    .join(', ');
  return (
    <span role="img" aria-label={label} title={label} className={classes.root}>
      {identities.map(({ ordinal, state }) => {
        const { tone } = stateAppearance(state, t, checked);
        return (
          <svg
            key={ordinal}
            viewBox="0 0 12 12"
            className={`${classes.square} ${tones[tone]}`}
            aria-hidden
          >
            {SHAPES[tone === 'ready' ? tone : state]}
          </svg>
        );
      })}
    </span>
  );
}
