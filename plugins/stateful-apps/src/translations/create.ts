/** The English text of the scaffolder fields. */
export const createMessages = {
  loading: 'Loading clusters and namespaces',
  failedTitle: 'The choices could not be loaded',
  notAllowed:
    'Creating stateful apps requires the permission {{permission}}. Ask your Backstage administrator.',
  notInstalled:
    'The backend does not support creating apps. Update @stateful-apps/backstage-plugin-backend.',
  nowhereTitle: 'No cluster allows creating apps',
  nowhere:
    'Your Backstage administrator can run connect with --features create and --creators, which set statefulApps.create and statefulApps.access.create.',
  app: {
    title: 'App',
    help: 'Sorted by status, worst first.',
    choice: '{{namespace}}/{{name}} on {{cluster}}: {{state}}',
    choose: 'Choose an app.',
    size: 'New size: {{problem}}',
    none: 'There is no matching app that you have permission to see.',
    failed: 'The apps could not be listed: {{message}}',
  },
  place: {
    title: 'Cluster and namespace',
    cluster: 'Cluster',
    clusterHelp: 'Where the app will run.',
    nodes_one: 'The cluster has {{count}} schedulable node.',
    nodes_other: 'The cluster has {{count}} schedulable nodes.',
    nodesUnknown:
      'The number of nodes is unknown. Permission denied: cannot list nodes.',
    namespace: 'Namespace',
    namespaceHelp: 'Lists where you may create apps.',
    patternHelp: 'Choose a namespace, or enter one that matches {{patterns}}.',
    patternMismatch:
      'This namespace is not allowed. Choose a listed one, or enter one that matches {{patterns}}.',
    namespaceNew: '{{name}} (will be created)',
    namespaceNewHelp: 'The namespace does not exist yet; it will be created.',
    noNamespaces: 'This cluster has no namespace in which you can create apps.',
    gone: '{{name}} (no longer available)',
    chooseCluster: 'Choose a cluster.',
    chooseNamespace: 'Choose a namespace.',
  },
  storage: {
    title: 'Storage',
    pickPlace: 'Choose the cluster first. The storage options depend on it.',
    none: 'No volume',
    noneMeaning: 'Data is lost when the container restarts.',
    emptyDir: 'Pod volume (emptyDir)',
    emptyDirMeaning: 'Data is lost when the pod is deleted.',
    defaultClass: 'PVC with the default StorageClass, {{name}}',
    namedClass: 'PVC with the StorageClass {{name}}',
    claimMeaning:
      'A PersistentVolumeClaim (PVC) keeps the data when its pod is deleted.',
    waits: 'The volume is provisioned where the pod is scheduled.',
    immediate:
      'The volume is provisioned first, and the pod must be scheduled where the volume is.',
    reclaimDelete: 'Deleting the PVC deletes the data.',
    reclaimRetain: 'Deleting the PVC keeps the data.',
    provisioner: 'Provisioner {{name}}.',
    noClass:
      'This cluster has no StorageClass, so data is lost when a pod is deleted. Ask a cluster administrator to add a StorageClass.',
    classesUnknown:
      'Permission denied: cannot list StorageClasses. A PVC uses the cluster’s default StorageClass, if there is one.',
    typedClass: 'StorageClass, if not the default',
    unknownDefault: 'PVC with the default StorageClass',
    gone: 'The StorageClass {{name}} does not exist in {{cluster}}. Choose another.',
    size: 'Size of each volume',
    sizeHelp: 'Example: 10Gi.',
    accessMode: 'Access mode',
    readWriteOnce: 'ReadWriteOnce: pods on one node',
    readWriteOncePod: 'ReadWriteOncePod: a single pod',
    readWriteMany: 'ReadWriteMany: pods on many nodes',
    choose: 'Choose where the data is stored.',
    otherPlace:
      'Creating apps is not allowed in {{name}}. Choose another cluster.',
  },
  pages: {
    title: 'Pages',
    generated: 'Generated',
    generatedMeaning: 'Each page shows the name and ordinal of its replica.',
    inline: 'Inline HTML',
    inlineMeaning:
      'HTML without scripts. A replica without a page gets a generated page.',
    git: 'From a Git repository',
    gitMeaning:
      'A repository that can be cloned without credentials. With folders 0, 1 and so on, each replica serves its own folder; otherwise each serves the whole repository.',
    page: 'Page of replica {{ordinal}}',
    pageHelp: '<h1>Who am I?</h1>',
    repository: 'Repository',
    repositoryHelp:
      'The HTTPS URL, for example https://example.com/team/sites.',
    ref: 'Branch, tag or commit',
    refHelp: 'Default: the repository’s default branch.',
    noPage: 'Write at least one page, or choose generated pages.',
    noRepository: 'Enter the repository URL.',
  },
  preflight: {
    title: 'Preflight',
    running: 'Checking the cluster. Nothing is written.',
    allowed: 'Ready to create',
    allowedWarnings: 'Ready to create, with warnings',
    openApp: 'Open the existing app',
    allowedWarningsNext: 'Read the warnings before you continue.',
    allowedNext: 'All checks passed.',
    refused: 'The app cannot be created',
    refusedNext:
      'Nothing was written. Go back, fix the refused items and check again.',
    failed: 'The preflight checks could not run',
    failedNext:
      'You can continue: the same checks run again before anything is written.',
    invalid: 'The form is incomplete or invalid',
    invalidNext: 'Go back and correct it.',
    again: 'Check again',
    findings: 'Findings',
    level: {
      pass: 'ok',
      warning: 'warning',
      unknown: 'unknown',
      refusal: 'refused',
    },
    skipped: 'Nothing is applied, so the cluster is not checked.',
    refusedError:
      'A preflight check refused the request. Go back and change it, or check again.',
  },
} as const;
