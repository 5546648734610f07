import { useApi } from '@backstage/core-plugin-api';
import { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import {
  AppKindName,
  AppListView,
  AppRef,
  parseAppId,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { useEffect, useState } from 'react';
import { statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/errors';
import { ChoiceSelect } from '../../components/ChoiceSelect';
import { listKnownApps } from '../../hooks/listKnownApps';
import { useText } from '../../hooks/useText';
import { stateAppearance } from '../../model/appearance';
import { summarySentence, visibleText } from '../../model/text';

/**
 * The backend's maximum page size. Unhealthy apps sort first, so they are on
 * this page.
 */
const MAX_APPS = 200;

function useKnownApps(kind?: AppKindName) {
  const api = useApi(statefulAppsApiRef);
  const [found, setFound] = useState<{ list?: AppListView; error?: Error }>({});
  useEffect(() => {
    const controller = new AbortController();
    setFound({});
    listKnownApps(api, { kind, limit: MAX_APPS }, controller.signal).then(
      list => setFound({ list }),
      error => controller.signal.aborted || setFound({ error }),
    );
    return () => controller.abort();
  }, [api, kind]);
  return found;
}

/** Picks one of the apps that the user may see, listed worst first. */
export function StatefulAppPicker(
  props: FieldExtensionComponentProps<Partial<AppRef>, { kind?: AppKindName }>,
) {
  const { formData = {}, idSchema, onChange, required, uiSchema } = props;
  const kind = uiSchema['ui:options']?.kind;
  const t = useText();
  const { list, error } = useKnownApps(kind);
  const { cluster, namespace, name } = formData;
  const id =
    cluster && namespace && name
      ? stringifyAppRef({ cluster, namespace, name })
      : undefined;
  const items = list?.items ?? [];
  const chosen = items.find(item => item.id === id);
  const isNone = list?.items.length === 0;
  return (
    <ChoiceSelect
      id={`${idSchema.$id}_app`}
      label={t('create.app.title')}
      // A select cannot show a value that is not among its options.
      value={chosen && id}
      choices={items.map(item => ({
        value: item.id,
        label: t('create.app.choice', {
          ...parseAppId(item.id),
          state: stateAppearance(item.state, t).word,
        }),
      }))}
      help={
        chosen
          ? visibleText(summarySentence(chosen, t))
          : t(isNone ? 'create.app.none' : 'create.app.help')
      }
      isRequired={required}
      error={
        error &&
        t('create.app.failed', { message: visibleText(errorMessage(error)) })
      }
      onChange={next => onChange(parseAppId(next))}
    />
  );
}
