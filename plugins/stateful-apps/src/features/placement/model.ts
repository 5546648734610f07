import { AppView, IdentityView } from '@stateful-apps/backstage-plugin-common';
import { Tone } from '../../model/Fact';
import { visibleText } from '../../model/text';
import { Translate } from '../../translations/Translate';

/** What one identity has on one node. */
export interface PlacedIdentity {
  name: string;
  hasPod: boolean;
  /** A volume of it can be used here, and not everywhere. */
  hasVolume: boolean;
  /** The same in words. */
  what: string;
}

/** A node of the app, with what is on it. */
export interface PlacedNode {
  node: string;
  zone: string;
  /** Why nothing can be relied on there; left out where the node is ready. */
  trouble?: string;
  identities: PlacedIdentity[];
}

/** Where the pods and volumes of an app are. */
export interface PlacesModel {
  verdict?: { tone: Tone; word: string; sentence: string };
  nodes: PlacedNode[];
  /** Names of the identities whose pods have no node. */
  notPlaced: string[];
}

const TONES = { kept: 'good', 'by-chance': 'warn', shared: 'bad' } as const;
const TROUBLES = { False: 'nodeNotReady', Unknown: 'nodeUnknown' } as const;

/** Nodes or zones outside of which volumes of an identity cannot be used. */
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

/** Nodes and zones against identities and the volumes that are pinned to them. */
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
