import { FilterPredicate } from '@backstage/filter-predicates';
import {
  EntityCardBlueprint,
  EntityContentBlueprint,
} from '@backstage/plugin-catalog-react/alpha';
import {
  ANNOTATION_STATEFULSET,
  KUBERNETES_ID_ANNOTATION,
  KUBERNETES_LABEL_SELECTOR_ANNOTATION,
} from '@stateful-apps/backstage-plugin-common';
import { ScopedStyles } from './components/ScopedStyles';
import { ENTITY_TAB_PATH, entityContentRouteRef } from './routes';
import { titles } from './translations/titles';

// The blueprints of entity pages are still alpha; they are used in this file only.

// Predicates instead of functions, so that app config can override them.
const annotated: FilterPredicate = {
  $any: [
    {
      [`metadata.annotations.${ANNOTATION_STATEFULSET}` as const]: {
        $exists: true,
      },
    },
    {
      [`metadata.annotations.${KUBERNETES_ID_ANNOTATION}` as const]: {
        $exists: true,
      },
    },
    {
      [`metadata.annotations.${KUBERNETES_LABEL_SELECTOR_ANNOTATION}` as const]:
        { $exists: true },
    },
  ],
};

/**
 * Every component gets the tab: without an annotation, the tab shows the line
 * to add.
 */
const mayHaveApps: FilterPredicate = {
  $any: [{ kind: 'Component' }, annotated],
};

/** The tab of an entity. */
export const statefulAppsEntityContent = EntityContentBlueprint.make({
  params: {
    path: ENTITY_TAB_PATH,
    title: titles.tab,
    group: 'deployment',
    routeRef: entityContentRouteRef,
    filter: mayHaveApps,
    loader: () =>
      import('./features/entity/StatefulCard')
        .then(module => module.loadTab())
        .then(Tab => (
          <ScopedStyles>
            <Tab />
          </ScopedStyles>
        )),
  },
});

/** The card on the overview page of an entity. */
export const statefulAppsEntityCard = EntityCardBlueprint.make({
  params: {
    type: 'content',
    filter: annotated,
    loader: () =>
      import('./features/entity/StatefulCard').then(module => (
        <ScopedStyles>
          <module.StatefulCard />
        </ScopedStyles>
      )),
  },
});

/** The card on a group's page. */
export const statefulAppsGroupCard = EntityCardBlueprint.make({
  name: 'group',
  params: {
    type: 'content',
    filter: { kind: 'Group' },
    loader: () =>
      import('./features/owned/GroupAppsCard').then(module => (
        <module.GroupAppsCard />
      )),
  },
});

/** An alternative to the card, which is absent if the entity has no StatefulSet. */
export const statefulAppsEntityCardIfFound = EntityCardBlueprint.make({
  name: 'if-found',
  disabled: true,
  params: {
    type: 'content',
    filter: annotated,
    loader: () =>
      import('./features/entity/StatefulCard').then(module => (
        <ScopedStyles>
          <module.StatefulCard hideIfEmpty />
        </ScopedStyles>
      )),
  },
});
