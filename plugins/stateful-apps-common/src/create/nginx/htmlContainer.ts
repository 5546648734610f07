import type { Container } from 'kubernetes-types/core/v1';
import { parseQuantity } from '../../kubernetes/parseQuantity';
import {
  AppRef,
  CreateAppRequest,
  NginxOptions,
  ResourceOptions,
} from '../../model';
import type { SetObject } from '../manifests';
import { generatePage } from './pages';

const OFFSET = 0xcbf29ce484222325n;
const PRIME = 0x100000001b3n;

/** A 64-bit FNV-1a checksum to detect changes. It is not cryptographic. */
function checksumOf(text: string): string {
  let hash = OFFSET;
  for (const byte of new TextEncoder().encode(text)) {
    hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * PRIME);
  }
  return hash.toString(16).padStart(16, '0');
}

/** The names of the pod's volumes. */
export const HTML_VOLUMES = { html: 'html', pages: 'pages' } as const;

/**
 * Removes the files of an earlier source, listed in `.pages`, so they are no
 * longer served. Other files are kept.
 */
const CLEAR = `IFS='
'
set -f
for name in .source $(cat /html/.pages 2>/dev/null); do
  rm -rf "/html/$name"
done`;

/**
 * Skips a volume that was already filled from this source, so edits survive the
 * pod. An interrupted copy is repeated. A replica that scaling added has no
 * entry in the ConfigMap, and generates the page that it would get from there.
 */
const copyPage = (app: AppRef) => `set -eu
page="/pages/\${HOSTNAME##*-}"
if [ ! -f "$page" ]; then
  if [ -f /html/.source ]; then
    echo "The volume of $HOSTNAME already has its page."
    exit 0
  fi
  ordinal=\${HOSTNAME##*-}
  printf '${generatePage({ ...app, ordinal: '%s' })}' "$ordinal" "$ordinal" "$ordinal" > /html/index.html
  echo index.html > /html/.pages
  cp /html/index.html /html/.source
  echo "The volume of $HOSTNAME has a generated page."
  exit 0
fi
if [ -f /html/.source ] && [ "$(cat /html/.source)" = "$(cat "$page")" ]; then
  echo "The volume of $HOSTNAME already has its page."
  exit 0
fi
${CLEAR}
echo index.html > /html/.pages
cp "$page" /html/index.html
cp "$page" /html/.source
echo "The volume of $HOSTNAME has its page."
`;

/**
 * Fetches one commit, and copies the replica's folder or, if the repository has
 * no ordinal folders, all of it. Only `0`, `1` and the replica's own ordinal
 * count as such, because a site may have folders like `2024` or `404`. `REF` may
 * be a branch, a tag or, if the server allows it, a commit.
 *
 * The repository's own `.pages` and `.source` would overwrite the markers.
 */
const CLONE_PAGES = `set -eu
ordinal=\${HOSTNAME##*-}
if [ "$(cat /html/.source 2>/dev/null)" = "$SOURCE" ]; then
  echo "The volume of $HOSTNAME already has its pages."
  exit 0
fi
rm -rf /tmp/repository
git init -q /tmp/repository
cd /tmp/repository
git fetch -q --depth=1 -- "$REPOSITORY" "$REF"
git checkout -q FETCH_HEAD -- .
if [ -d "$ordinal" ]; then
  cd "$ordinal"
elif [ -d 0 ] || [ -d 1 ]; then
  echo "$REPOSITORY has no folder $ordinal for $HOSTNAME at $REF." >&2
  exit 1
fi
rm -rf .git .pages .source
${CLEAR}
if ! { ls -A > /html/.pages && cp -R ./. /html/; }; then
  echo "The pages of $HOSTNAME could not be copied to its volume." >&2
  exit 1
fi
echo "$SOURCE" > /html/.source
echo "The volume of $HOSTNAME has its pages."
`;

const htmlContainerOf = (set?: SetObject) =>
  set?.spec?.template.spec?.initContainers?.find(({ name }) => name === 'html');

const ADD_REMOTE = 'git remote add -- origin "$REPOSITORY"';

/**
 * Gives a clone the remote from which Git LFS downloads. It is a separate step,
 * because another script would restart the pods of an app that clones already.
 */
export function enableGitLfs(set: SetObject, live?: SetObject): void {
  const [command, liveCommand] = [set, live].map(
    it => htmlContainerOf(it)?.command ?? [],
  );
  const script = liveCommand.join();
  if (script.includes('git fetch') && !script.includes(ADD_REMOTE)) return;
  if (command[2] === CLONE_PAGES)
    command[2] = CLONE_PAGES.replace('git fetch', `${ADD_REMOTE}\ngit fetch`);
}

/**
 * Lets a pod start during a registry outage, although Git's image is tagged
 * `latest`. An existing app keeps its policy, because another would restart its pods.
 */
export function pullGitIfAbsent(set: SetObject, live?: SetObject): void {
  const container = htmlContainerOf(set);
  const clones = container?.env?.some(({ name }) => name === 'REPOSITORY');
  const imagePullPolicy = 'IfNotPresent';
  if (live && htmlContainerOf(live)?.imagePullPolicy !== imagePullPolicy)
    return;
  if (container && clones) container.imagePullPolicy = imagePullPolicy;
}

/**
 * The memory that git needs to fetch large files. nginx serves them with less.
 */
const GIT_MEMORY = '256Mi';

/**
 * Raises the memory limit for git, and keeps the request that Kubernetes would
 * have derived from the old limit.
 */
function resourcesForGit(resources: ResourceOptions): ResourceOptions {
  const { requests, limits } = resources;
  const memory = limits?.memory;
  if (memory === undefined) return resources;
  if (parseQuantity(memory)! >= parseQuantity(GIT_MEMORY)!) return resources;
  return {
    requests: { memory, ...requests },
    limits: { ...limits, memory: GIT_MEMORY },
  };
}

const MOUNT = { name: HTML_VOLUMES.html, mountPath: '/html' };

/** The init container that writes each replica's files. */
export function htmlContainer(
  request: CreateAppRequest & { options: NginxOptions },
): Container {
  const { html, image, resources: asked } = request.options;
  const resources = html.source === 'git' ? resourcesForGit(asked) : asked;
  const shared = {
    // A ResourceQuota rejects a pod if any container has no resources.
    ...(Object.keys(resources).length > 0 && { resources }),
    securityContext: { allowPrivilegeEscalation: false },
  };
  if (html.source === 'git') {
    const { repository, ref = 'HEAD' } = html;
    return {
      name: 'html',
      image: html.image,
      command: ['sh', '-c', CLONE_PAGES],
      env: [
        { name: 'REPOSITORY', value: repository },
        { name: 'REF', value: ref },
        { name: 'SOURCE', value: checksumOf(`${repository} ${ref}`) },
        // Without this, git would wait for a password.
        { name: 'GIT_TERMINAL_PROMPT', value: '0' },
      ],
      ...shared,
      volumeMounts: [MOUNT],
    };
  }
  return {
    name: 'html',
    image,
    command: ['sh', '-c', copyPage(request.ref)],
    // The checksum triggers a rollout when inline pages change. Generated pages
    // never change.
    ...(html.source === 'inline' && {
      env: [{ name: 'PAGES', value: checksumOf(JSON.stringify(html.pages)) }],
    }),
    ...shared,
    volumeMounts: [
      MOUNT,
      { name: HTML_VOLUMES.pages, mountPath: '/pages', readOnly: true },
    ],
  };
}
