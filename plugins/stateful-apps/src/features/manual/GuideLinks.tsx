import { Link } from '@backstage/core-components';
import { RECOVERY_GUIDE_URL } from '@stateful-apps/backstage-plugin-common/internal';

/** The recovery guide by name, or a URL in Consul's documentation. Other URLs can come from a cluster and stay text. */
const REFERENCE =
  /(Consul[’']s (?:guide for a lost quorum|(?:outage |disaster )?recovery guide)|https:\/\/developer\.hashicorp\.com\/consul\/[\w/#-]+)/;

/** A sentence from the backend, with its references to Consul's guides as links. */
export function GuideLinks({ text }: { text: string }) {
  return (
    <>
      {text.split(REFERENCE).map((part, at) =>
        at % 2 === 0 ? (
          part
        ) : (
          <Link
            key={at}
            to={part.startsWith('https:') ? part : RECOVERY_GUIDE_URL}
            underline="always"
          >
            {part}
          </Link>
        ),
      )}
    </>
  );
}
