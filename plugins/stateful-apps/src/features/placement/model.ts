import { AppView, IdentityView } from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../model/appearance';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

/** What one replica has on one node. */
export interface PlacedIdentity {
  name: string;
  hasPod: boolean;
  /** Whether a volume of the replica is pinned to this node or its zone. */
  hasVolume: boolean;
  /** `hasPod` and `hasVolume` as text. */
  what: string;
}

/** A node of the app, with what is on it. */
export interface PlacedNode {
  node: string;
  zone: string;
  /** The node's problem. Omitted if the node is ready. */
  trouble?: string;
  identities: PlacedIdentity[];
}

/** Where the pods and volumes of an app are. */
export interface PlacesModel {
  verdict?: { tone: Tone; word: string; sentence: string };
  nodes: PlacedNode[];
  /** Names of the replicas whose pods are not scheduled. */
  notPlaced: string[];
}

const TONES = { kept: 'good', 'by-chance': 'warn', shared: 'bad' } as const;
const TROUBLES = { False: 'nodeNotReady', Unknown: 'nodeUnknown' } as const;

/** The nodes or zones that a replica's volumes are pinned to. */
function pinsOf({ volumes }: IdentityView): string[] {
  return volumes.flatMap(({ claim }) => claim?.pinnedTo ?? []);
}

function placed(
  identity: IdentityView,
  { node, zone }: { node: string; zone: string },
  t: Translate,
): PlacedIdentity[] {
  const hasPod = identity.place?.node === node;
  const hasVolume = pinsOf(identity).some(pin => pin === node || pin === zone);
  if (!hasPod && !hasVolume) return [];
  const what = [
    ...(hasPod ? [t('places.pod')] : []),
    ...(hasVolume ? [t('places.volume')] : []),
  ];
  const { name } = identity;
  return [{ name, hasPod, hasVolume, what: what.join(', ') }];
}

/** Groups replicas and their pinned volumes by node and zone. */
export function placesModel(view: AppView, t: Translate): PlacesModel {
  const { identities, set } = view;
  const nodes = new Map<string, Omit<PlacedNode, 'identities'>>();
  const zones = new Set<string>();
  for (const { place } of identities) {
    if (!place) continue;
    const { node, zone = '', nodeReady } = place;
    const isReady = nodeReady === undefined || nodeReady === 'True';
    const trouble = isReady ? undefined : t(`places.${TROUBLES[nodeReady]}`);
    nodes.set(node, { node, zone, ...(trouble && { trouble }) });
    zones.add(zone);
  }
  // A volume may be on a node that has no pod now.
  for (const pin of identities.flatMap(pinsOf)) {
    if (!nodes.has(pin) && !zones.has(pin)) {
      nodes.set(pin, { node: pin, zone: '' });
    }
  }
  const { apart } = set;
  return {
    ...(apart && {
      verdict: {
        tone: TONES[apart.verdict],
        word: t(`places.verdict.${apart.verdict}`),
        sentence: visibleText(apart.sentence),
      },
    }),
    nodes: [...nodes.values()]
      .sort((a, b) =>
        `${a.zone} ${a.node}`.localeCompare(`${b.zone} ${b.node}`),
      )
      .map(node => ({
        ...node,
        identities: identities.flatMap(each => placed(each, node, t)),
      })),
    notPlaced: identities.flatMap(({ name, place }) => (place ? [] : [name])),
  };
}
