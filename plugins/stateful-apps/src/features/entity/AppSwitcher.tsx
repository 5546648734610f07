import { makeStyles } from '@material-ui/core/styles';
import { AppSummary, parseAppId } from '@stateful-apps/backstage-plugin-common';
import { Link } from 'react-router-dom';
import { ToneIcon } from '../../components/ToneIcon';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';
import { appAppearance, lastKnown } from '../../model/appearance';
import { visibleText } from '../../model/text';

const useStyles = makeStyles(
  theme => ({
    root: {
      display: 'grid',
      gridTemplateColumns: 'repeat(auto-fill, minmax(230px, 1fr))',
      gap: theme.spacing(1),
      marginBottom: theme.spacing(1),
    },
    entry: {
      display: 'flex',
      gap: theme.spacing(1),
      padding: theme.spacing(0.5, 1),
      border: `1px solid ${theme.palette.divider}`,
      borderRadius: theme.shape.borderRadius,
      backgroundColor: theme.palette.background.paper,
      color: theme.palette.text.primary,
      fontFamily: theme.typography.fontFamily,
      fontSize: '0.8125rem',
      lineHeight: 1.4,
      overflowWrap: 'anywhere',
      textDecoration: 'none',
      '&:hover': { borderColor: theme.palette.primary.main },
      '&[aria-current]': {
        boxShadow: `inset 0 0 0 2px ${theme.palette.primary.main}`,
      },
      '&:focus-visible': { outline: `2px solid ${theme.palette.text.primary}` },
    },
  }),
  { name: 'StatefulAppsSwitcher' },
);

/** An image's tag, or else the start of its digest. */
function versionOf(image: string): string {
  const [name, digest] = image.split('@');
  return /:([^:/]+)$/.exec(name)?.[1] ?? digest?.slice(0, 14) ?? 'latest';
}

interface EntryProps {
  summary: AppSummary;
  /** What tells the app from the others in its cluster. */
  name: string;
  to: string;
  isSelected: boolean;
  isOutdated: boolean;
}

function Entry({ summary, name, to, isSelected, isOutdated }: EntryProps) {
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const look = appAppearance(summary, t);
  const { word, tone } = isOutdated ? lastKnown(look, t) : look;
  const { details } = summary;
  return (
    <Link
      to={to}
      className={classes.entry}
      aria-current={isSelected || undefined}
    >
      <ToneIcon tone={tone} fontSize="small" className={tones[tone]} />
      <div>
        <div>
          <b>{visibleText(parseAppId(summary.id).cluster)}</b> {name}
        </div>{' '}
        <span className={tones[tone]}>{word}</span>
        {details &&
          visibleText(
            [
              '',
              t('card.ready', {
                ready: String(details.readyReplicas),
                replicas: String(details.replicas),
              }),
              ...details.images.map(versionOf),
            ].join(' · '),
          )}
      </div>
    </Link>
  );
}

/** An entity's apps side by side, in a fixed order. */
export function AppSwitcher(props: {
  items: AppSummary[];
  selected?: string;
  isOutdated: boolean;
  linkTo: (id: string) => string;
}) {
  const { items, selected, isOutdated, linkTo } = props;
  const classes = useStyles();
  const t = useText();
  const hasOneNamespace =
    new Set(items.map(it => parseAppId(it.id).namespace)).size === 1;
  return (
    <nav
      className={classes.root}
      aria-label={t('apps.heading', { count: items.length })}
    >
      {[...items]
        .sort((a, b) => a.id.localeCompare(b.id))
        .map(summary => {
          const { id } = summary;
          const { namespace, name } = parseAppId(id);
          return (
            <Entry
              key={id}
              summary={summary}
              name={hasOneNamespace ? name : `${namespace}/${name}`}
              to={linkTo(id)}
              isSelected={id === selected}
              isOutdated={isOutdated}
            />
          );
        })}
    </nav>
  );
}
