/**
 * The longest name of an app. A StatefulSet's name and a hash of up to ten
 * letters stand in the label `controller-revision-hash`, whose values end at
 * 63; pods (`<name>-N`), Services and claims (`html-<name>-N`) fit with it.
 */
const LENGTH = 52;

/** Services must begin with a letter, so all objects of an app do. */
const NAME = /^[a-z](?:[-a-z0-9]*[a-z0-9])?$/;

/**
 * Whether an app, and so its StatefulSet and Services, may be called this.
 *
 * @returns what is wrong, in one sentence; `undefined` if nothing is.
 * @public
 */
export function checkAppName(name: string): string | undefined {
  if (name.length > LENGTH) {
    return `A name may have ${LENGTH} characters, this one has ${name.length}: its pods, claims and labels add to it, and Kubernetes ends them at 63.`;
  }
  return NAME.test(name)
    ? undefined
    : `${JSON.stringify(
        name,
      )} is no name for an app: lower-case letters, digits and hyphens, beginning with a letter and not ending with a hyphen, for example \`web\`.`;
}
