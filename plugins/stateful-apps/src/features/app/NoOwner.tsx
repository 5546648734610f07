import Alert from '@material-ui/lab/Alert';
import {
  AdviceSource,
  ANNOTATION_EXPECTED_OWNER,
  AppRef,
  MissingOwners,
} from '@stateful-apps/backstage-plugin-common';
import {
  annotateCommand,
  connectCommand,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Collapsible } from '../../components/Collapsible';
import { CopyBlock } from '../../components/Copy';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';

/** Says why an app has no owner, and how to give it one. */
export function NoOwner({
  app,
  why,
}: {
  app: AppRef & { source?: AdviceSource };
  why: string;
}) {
  const t = useText();
  const { cluster, namespace } = app;
  const commands = {
    namespace: connectCommand(
      { cluster },
      `--add --namespace-owners ${namespace}=<group>`,
    ),
    app: annotateCommand(app, `${ANNOTATION_EXPECTED_OWNER}=<group>`),
  };
  return (
    <Alert severity="info" role="note" style={{ overflowWrap: 'anywhere' }}>
      <div>{t('fleet.unowned.why', { why })}</div>
      <Collapsible
        show={t('fleet.unowned.show')}
        hide={t('fleet.unowned.hide')}
      >
        {(['namespace', 'app'] as const).map(scope => (
          <CopyBlock
            key={scope}
            title={t(`fleet.unowned.${scope}`)}
            text={commands[scope]}
            copyLabel={t('fleet.unowned.copy', { scope })}
          />
        ))}
      </Collapsible>
    </Alert>
  );
}

/** Names the owners that reach no user, and who gets the alerts instead. */
export function MissingOwnersNotice({ owners, alertsGoTo }: MissingOwners) {
  const t = useText();
  return (
    <Alert severity="warning" role="note" style={{ overflowWrap: 'anywhere' }}>
      {owners.map(({ owner, namedIn, hasNoMembers }) => (
        <div key={`${owner} ${namedIn}`}>
          {t(`fleet.missingOwner.${hasNoMembers ? 'empty' : 'why'}`, {
            owner: visibleText(owner),
            namedIn: visibleText(namedIn),
          })}
        </div>
      ))}
      <div>{t(`fleet.missingOwner.${alertsGoTo}`)}</div>
    </Alert>
  );
}
