import { makeStyles } from '@material-ui/core/styles';
import MenuBookIcon from '@material-ui/icons/MenuBook';
import { lazy, Suspense } from 'react';
import {
  Link,
  useLocation,
  useNavigate,
  useSearchParams,
} from 'react-router-dom';
import { toneColor } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';

const ManualDrawer = lazy(() =>
  import('./ManualDrawer').then(it => ({ default: it.ManualDrawer })),
);

const useStyles = makeStyles(
  theme => ({
    link: {
      display: 'inline-flex',
      alignItems: 'center',
      gap: 6,
      minHeight: 24,
      padding: theme.spacing(0, 1),
      border: `1px solid ${theme.palette.divider}`,
      borderRadius: 12,
      fontFamily: 'monospace',
      fontSize: '0.75rem',
      textDecoration: 'none',
      color: toneColor('busy', theme),
      '&:hover': { borderColor: 'currentColor' },
      '&:focus-visible': { outline: `2px solid ${theme.palette.primary.main}` },
    },
    icon: { fontSize: '0.875rem' },
  }),
  { name: 'StatefulAppsReasonLink' },
);

export function useManualLink(): (page: string | undefined) => string {
  const [parameters] = useSearchParams();
  return page => {
    const next = new URLSearchParams(parameters);
    if (page) next.set('manual', page);
    else next.delete('manual');
    return `?${next}`;
  };
}

/** A reason code that links to its section of the manual: `?manual=failure-modes#quorumlost`. */
export function ReasonLink({ reason }: { reason: string }) {
  const classes = useStyles();
  const t = useText();
  const linkTo = useManualLink();
  return (
    <Link
      to={`${linkTo('failure-modes')}#${reason.toLowerCase()}`}
      className={classes.link}
      aria-label={t('manual.open', { reason })}
    >
      {reason}
      <MenuBookIcon className={classes.icon} />
    </Link>
  );
}

/** The section of the manual that the URL asks for. Render it once per page. */
export function OpenManual() {
  const [parameters] = useSearchParams();
  const { hash } = useLocation();
  const navigate = useNavigate();
  const linkTo = useManualLink();
  const page = parameters.get('manual');
  if (!page) return null;
  return (
    <Suspense fallback={null}>
      <ManualDrawer
        page={page}
        anchor={hash.slice(1).toLowerCase()}
        linkTo={linkTo}
        onClose={() => navigate(linkTo(undefined), { replace: true })}
      />
    </Suspense>
  );
}
