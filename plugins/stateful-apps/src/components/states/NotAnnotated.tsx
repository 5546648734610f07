import { CodeSnippet } from '@backstage/core-components';
import { Entity } from '@backstage/catalog-model';
import Typography from '@material-ui/core/Typography';
import {
  ANNOTATION_STATEFULSET,
  findAnnotationErrors,
} from '@stateful-apps/backstage-plugin-common';
import { InvalidAnnotation } from '../../features/entity/InvalidAnnotation';
import { useText } from '../../hooks/useText';
import { useSnippetStyles } from '../useSnippetStyles';
import { StateMessage } from '../StateMessage';

/** The entity names no StatefulSet: the line to add. */
export function NotAnnotated(props: { entity: Entity }) {
  const t = useText();
  const classes = useSnippetStyles();
  const errors = findAnnotationErrors(props.entity);
  if (errors.length > 0) {
    return <InvalidAnnotation entity={props.entity} errors={errors} />;
  }
  const { name } = props.entity.metadata;
  const yaml = [
    'metadata:',
    '  annotations:',
    `    ${ANNOTATION_STATEFULSET}: <namespace>/${name}`,
  ].join('\n');
  return (
    <StateMessage
      tone="unknown"
      title={t('notAnnotated.title', { entity: name })}
    >
      <Typography paragraph>{t('notAnnotated.description')}</Typography>
      <div className={classes.snippet}>
        <CodeSnippet language="yaml" text={yaml} showCopyCodeButton />
      </div>
    </StateMessage>
  );
}
