import { makeStyles } from '@material-ui/core/styles';
import ChevronRightIcon from '@material-ui/icons/ChevronRight';
import ExpandMoreIcon from '@material-ui/icons/ExpandMore';
import { ReactNode } from 'react';
import { Button } from '../../components/Button';
import { NARROW } from '../../components/DataTable';
import { MenuButton, MenuEntry } from '../../components/MenuButton';
import { Time } from '../../components/Time';
import { useToneStyles } from '../../components/useToneStyles';
import { useText } from '../../hooks/useText';

export const POINT_COLUMNS = [
  'taken',
  'by',
  'covers',
  'test',
  'actions',
] as const;

const useStyles = makeStyles(
  theme => ({
    row: {
      '&&& > td': { verticalAlign: 'middle' },
      '& > :nth-child(3)': { minWidth: 160 },
      '& > :nth-child(4)': { minWidth: 110 },
      // The buttons start below their header.
      '& > :last-child': { width: 1 },
    },
    part: { backgroundColor: theme.palette.action.hover },
    toggle: {
      margin: theme.spacing(-0.5, -1),
      fontSize: 'inherit',
      fontWeight: 500,
      whiteSpace: 'nowrap',
    },
    actions: {
      display: 'grid',
      gridTemplateColumns: 'max-content 28px',
      gap: theme.spacing(0.5),
      justifyContent: 'end',
      whiteSpace: 'nowrap',
      margin: theme.spacing(-0.25, 0),
      '& > :only-child[aria-haspopup]': { gridColumn: 2 },
      [NARROW]: { justifyContent: 'start', margin: 0 },
    },
    details: {
      // The commands wrap, and do not widen the table.
      '&&& > td': { maxWidth: 0, overflowWrap: 'anywhere' },
      [NARROW]: {
        '&&& > td': { maxWidth: 'none', padding: theme.spacing(0, 1) },
        '&&& > td::before': { display: 'none' },
      },
    },
  }),
  { name: 'StatefulAppsPointRow' },
);

/** A restore point, or one of its PVCs: one main button, and the other actions in a menu. */
export function PointRow(props: {
  /** A restore point's time, which opens its details. */
  toggle?: { takenAt?: string; isOpen: boolean; onClick: () => void };
  /** In place of the time. */
  name?: string;
  /** Tells its buttons from those of other rows. */
  what: string;
  by: ReactNode;
  covers: ReactNode;
  cautions?: string[];
  test?: ReactNode;
  main?: Omit<MenuEntry, 'key'>;
  menu?: MenuEntry[];
  details?: ReactNode;
}) {
  const { toggle, what, main, menu = [] } = props;
  const classes = useStyles();
  const tones = useToneStyles();
  const t = useText();
  const Arrow = toggle?.isOpen ? ExpandMoreIcon : ChevronRightIcon;
  return (
    <>
      <tr className={`${classes.row} ${toggle ? '' : classes.part}`}>
        <td>
          {toggle ? (
            <Button
              size="small"
              className={classes.toggle}
              aria-expanded={toggle.isOpen}
              onClick={toggle.onClick}
            >
              <Arrow fontSize="small" />
              {toggle.takenAt ? (
                <Time instant={toggle.takenAt} />
              ) : (
                t('protection.points.undated')
              )}
            </Button>
          ) : (
            props.name
          )}
        </td>
        <td>{props.by}</td>
        <td>
          {props.covers}
          {props.cautions?.map(it => (
            <div key={it} className={tones.warn}>
              {it}
            </div>
          ))}
        </td>
        <td>{props.test}</td>
        <td>
          <div className={classes.actions}>
            {main && (
              <Button
                size="small"
                color="primary"
                variant="outlined"
                aria-label={t('protection.points.of', {
                  action: main.label,
                  what,
                })}
                onClick={main.onClick}
              >
                {main.label}
              </Button>
            )}
            {menu.length > 0 && (
              <MenuButton
                label={t('protection.points.menu', { what })}
                entries={menu}
              />
            )}
          </div>
        </td>
      </tr>
      {toggle?.isOpen && props.details && (
        <tr className={classes.details}>
          <td colSpan={POINT_COLUMNS.length}>{props.details}</td>
        </tr>
      )}
    </>
  );
}
