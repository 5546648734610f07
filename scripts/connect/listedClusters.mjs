const isKnown = text => typeof text === 'string' && !text.includes('${');

/** The Kubernetes plugin's clusters in one file. `url` is absent if an unset variable holds it. */
export function clustersIn({ name: file, data }) {
  return [data?.kubernetes?.clusterLocatorMethods]
    .flat()
    .flatMap(method => method?.clusters ?? [])
    .filter(cluster => isKnown(cluster?.name))
    .map(({ name, url }) => ({
      name,
      file,
      url: isKnown(url) ? url : undefined,
    }));
}

function normalize(url) {
  if (!URL.canParse(url)) return url;
  const { origin, pathname } = new URL(url);
  return (
    origin.replace(/\/\/localhost(?=:|$)/, '//127.0.0.1') +
    pathname.replace(/\/+$/, '')
  );
}

export const isSameServer = (one, other) =>
  Boolean(one && other) && normalize(one) === normalize(other);
