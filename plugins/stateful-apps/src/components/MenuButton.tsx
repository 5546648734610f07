import Menu from '@material-ui/core/Menu';
import MenuItem from '@material-ui/core/MenuItem';
import { makeStyles } from '@material-ui/core/styles';
import ArrowDropDownIcon from '@material-ui/icons/ArrowDropDown';
import MoreVertIcon from '@material-ui/icons/MoreVert';
import classNames from 'classnames';
import { useId, useState } from 'react';
import { Button } from './Button';

const useStyles = makeStyles(
  theme => ({
    button: {
      minWidth: 0,
      padding: theme.spacing(0, 0.5),
      fontWeight: 400,
    },
    withText: { padding: theme.spacing(0.25, 1, 0.25, 1.5), fontWeight: 500 },
  }),
  { name: 'StatefulAppsMenuButton' },
);

export interface MenuEntry {
  key: string;
  label: string;
  disabled?: boolean;
  onClick: () => void;
}

/** A button that opens a menu. Without `text`, it shows three dots. */
export function MenuButton(props: {
  label: string;
  text?: string;
  entries: MenuEntry[];
}) {
  const { label, text, entries } = props;
  const classes = useStyles();
  const id = useId();
  const [anchor, setAnchor] = useState<HTMLElement>();
  const close = () => setAnchor(undefined);
  return (
    <>
      <Button
        size="small"
        color="primary"
        variant={text ? 'outlined' : 'text'}
        endIcon={text && <ArrowDropDownIcon />}
        className={classNames(classes.button, text && classes.withText)}
        aria-label={label}
        aria-haspopup="menu"
        aria-expanded={anchor !== undefined}
        aria-controls={anchor && id}
        onClick={event => setAnchor(event.currentTarget)}
      >
        {text ?? <MoreVertIcon fontSize="small" />}
      </Button>
      {anchor && (
        <Menu
          id={id}
          open
          getContentAnchorEl={null}
          anchorOrigin={{ vertical: 'bottom', horizontal: 'right' }}
          transformOrigin={{ vertical: 'top', horizontal: 'right' }}
          anchorEl={anchor}
          onClose={close}
        >
          {entries.map(entry => (
            <MenuItem
              key={entry.key}
              disabled={entry.disabled}
              dense
              onClick={() => {
                close();
                entry.onClick();
              }}
            >
              {entry.label}
            </MenuItem>
          ))}
        </Menu>
      )}
    </>
  );
}
