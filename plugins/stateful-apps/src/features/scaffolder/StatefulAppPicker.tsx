import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import {
  AppKindName,
  AppRef,
  parseAppId,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { errorMessage } from '../../api/errors';
import { ChoiceSelect } from '../../components/ChoiceSelect';
import { useKnownApps } from '../../hooks/useKnownApps';
import { useText } from '../../hooks/useText';
import { appAppearance } from '../../model/appearance';
import { visibleText } from '../../model/text';
import { ChosenApp, readApp } from './ChosenApp';

/** Picks one of the apps that the user may see, listed worst first. */
export function StatefulAppPicker(
  props: FieldExtensionComponentProps<
    Partial<AppRef>,
    { kind?: AppKindName; operation?: 'quorum' | 'restore' }
  >,
) {
  const { formData, idSchema, onChange, required, uiSchema } = props;
  const { kind, operation } = uiSchema['ui:options'] ?? {};
  const t = useText();
  const { list, error } = useKnownApps(kind);
  const app = readApp(formData);
  const id = app && stringifyAppRef(app);
  const items = list?.items ?? [];
  const chosen = items.find(item => item.id === id);
  const isNone = list?.items.length === 0;
  return (
    <>
      <ChoiceSelect
        id={`${idSchema.$id}_app`}
        label={t('create.app.title')}
        // A select cannot show a value that is not among its options.
        value={chosen && id}
        choices={items.map(item => ({
          value: item.id,
          label: t('create.app.choice', {
            ...parseAppId(item.id),
            state: appAppearance(item, t).word,
          }),
        }))}
        help={t(isNone ? 'create.app.none' : 'create.app.help')}
        isRequired={required}
        error={
          error &&
          t('create.app.failed', { message: visibleText(errorMessage(error)) })
        }
        onChange={next => onChange(parseAppId(next))}
      />
      {app && <ChosenApp app={app} operation={operation} />}
    </>
  );
}
