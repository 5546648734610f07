import Button from '@material-ui/core/Button';
import { Link } from 'react-router-dom';
import { useCreateLink } from '../../hooks/useCreateLink';
import { useText } from '../../hooks/useText';

/** Opens the templates, as the catalog's button does. */
export function CreateButton() {
  const t = useText();
  const link = useCreateLink();
  if (!link) return null;
  return (
    <Button
      component={Link}
      role="link"
      to={link}
      size="small"
      variant="contained"
      color="primary"
      disableElevation
      style={{ textTransform: 'none' }}
    >
      {t('fleet.create')}
    </Button>
  );
}
