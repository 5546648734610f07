import { Entity } from '@backstage/catalog-model';
import { CodeSnippet } from '@backstage/core-components';
import Typography from '@material-ui/core/Typography';
import { StateMessage } from '../../components/StateMessage';
import { useSnippetStyles } from '../../components/useSnippetStyles';
import { useText } from '../../hooks/useText';
import { entityAnnotations } from './model';
import { visibleText } from '../../model/text';

/** Replaces the empty states if an annotation has an error, because no lookup could succeed. */
export function InvalidAnnotation(props: { entity: Entity; errors: string[] }) {
  const { entity, errors } = props;
  const t = useText();
  const classes = useSnippetStyles();
  const yaml = entityAnnotations(entity)
    .map(([name, value]) => `${name}: ${visibleText(value)}`)
    .join('\n');
  return (
    <StateMessage
      tone="warn"
      title={t('annotationError.title', { entity: entity.metadata.name })}
    >
      {errors.map(error => (
        <Typography key={error} paragraph>
          {visibleText(error)}
        </Typography>
      ))}
      {yaml && (
        <div className={classes.snippet}>
          <CodeSnippet language="yaml" text={yaml} />
        </div>
      )}
      <Typography>{t('annotationError.fix')}</Typography>
    </StateMessage>
  );
}
