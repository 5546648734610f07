import condemnedAndLeftover from './condemned-and-leftover/inputs.json';
import configurationMissing from './configuration-missing/inputs.json';
import consulAcl from './consul-acl/inputs.json';
import consulAllHang from './consul-all-hang/inputs.json';
import consulAllLost from './consul-all-lost/inputs.json';
import consulBootstrapExpectUnmet from './consul-bootstrap-expect-unmet/inputs.json';
import consulChanging from './consul-changing/inputs.json';
import consulClientCertificate from './consul-client-certificate/inputs.json';
import consulElecting from './consul-electing/inputs.json';
import consulForming from './consul-forming/inputs.json';
import consulGhostPeer from './consul-ghost-peer/inputs.json';
import consulHangs from './consul-hangs/inputs.json';
import consulHealthy from './consul-healthy/inputs.json';
import consulLeaderProbe from './consul-leader-probe/inputs.json';
import consulLeaderSilent from './consul-leader-silent/inputs.json';
import consulLeaveCutShort from './consul-leave-cut-short/inputs.json';
import consulNoLeader from './consul-no-leader/inputs.json';
import consulNoVolume from './consul-no-volume/inputs.json';
import consulOneLostHealing from './consul-one-lost-healing/inputs.json';
import consulOneLostJustNow from './consul-one-lost-just-now/inputs.json';
import consulPersistentHealthy from './consul-persistent-healthy/inputs.json';
import consulPersistentOneLost from './consul-persistent-one-lost/inputs.json';
import consulPortBlocked from './consul-port-blocked/inputs.json';
import consulQuorumAway from './consul-quorum-away/inputs.json';
import consulQuorumLost from './consul-quorum-lost/inputs.json';
import consulQuorumLostSurvivorHasData from './consul-quorum-lost-survivor-has-data/inputs.json';
import consulRecreatedEmpty from './consul-recreated-empty/inputs.json';
import consulTwoHang from './consul-two-hang/inputs.json';
import consulTwoLeaders from './consul-two-leaders/inputs.json';
import crashLoop from './crash-loop/inputs.json';
import deleting from './deleting/inputs.json';
import imageNotFound from './image-not-found/inputs.json';
import nodeLost from './node-lost/inputs.json';
import nodeLostTerminating from './node-lost-terminating/inputs.json';
import notReady from './not-ready/inputs.json';
import pendingByAntiAffinity from './pending-by-anti-affinity/inputs.json';
import pendingNoNodeFits from './pending-no-node-fits/inputs.json';
import pendingNoStorage from './pending-no-storage/inputs.json';
import podNotCreated from './pod-not-created/inputs.json';
import rollingUpdate from './rolling-update/inputs.json';
import rolloutStuck from './rollout-stuck/inputs.json';
import rolloutStuckAfterRollback from './rollout-stuck-after-rollback/inputs.json';
import scaledToZero from './scaled-to-zero/inputs.json';
import single from './single/inputs.json';
import terminatingStuck from './terminating-stuck/inputs.json';
import webEmptyVolume from './web-empty-volume/inputs.json';
import webFails from './web-fails/inputs.json';
import webMissingIndex from './web-missing-index/inputs.json';
import webSamePage from './web-same-page/inputs.json';
import webTwoIdentities from './web-two-identities/inputs.json';

/** The recorded inputs, as stored in their files. */
export const RECORDED = {
  'condemned-and-leftover': condemnedAndLeftover,
  'configuration-missing': configurationMissing,
  'consul-acl': consulAcl,
  'consul-all-hang': consulAllHang,
  'consul-all-lost': consulAllLost,
  'consul-bootstrap-expect-unmet': consulBootstrapExpectUnmet,
  'consul-changing': consulChanging,
  'consul-client-certificate': consulClientCertificate,
  'consul-electing': consulElecting,
  'consul-forming': consulForming,
  'consul-ghost-peer': consulGhostPeer,
  'consul-hangs': consulHangs,
  'consul-healthy': consulHealthy,
  'consul-leader-probe': consulLeaderProbe,
  'consul-leader-silent': consulLeaderSilent,
  'consul-leave-cut-short': consulLeaveCutShort,
  'consul-no-leader': consulNoLeader,
  'consul-no-volume': consulNoVolume,
  'consul-one-lost-healing': consulOneLostHealing,
  'consul-one-lost-just-now': consulOneLostJustNow,
  'consul-persistent-healthy': consulPersistentHealthy,
  'consul-persistent-one-lost': consulPersistentOneLost,
  'consul-port-blocked': consulPortBlocked,
  'consul-quorum-away': consulQuorumAway,
  'consul-quorum-lost': consulQuorumLost,
  'consul-quorum-lost-survivor-has-data': consulQuorumLostSurvivorHasData,
  'consul-recreated-empty': consulRecreatedEmpty,
  'consul-two-hang': consulTwoHang,
  'consul-two-leaders': consulTwoLeaders,
  'crash-loop': crashLoop,
  deleting,
  'image-not-found': imageNotFound,
  'node-lost': nodeLost,
  'node-lost-terminating': nodeLostTerminating,
  'not-ready': notReady,
  'pending-by-anti-affinity': pendingByAntiAffinity,
  'pending-no-node-fits': pendingNoNodeFits,
  'pending-no-storage': pendingNoStorage,
  'pod-not-created': podNotCreated,
  'rolling-update': rollingUpdate,
  'rollout-stuck': rolloutStuck,
  'rollout-stuck-after-rollback': rolloutStuckAfterRollback,
  'scaled-to-zero': scaledToZero,
  single,
  'terminating-stuck': terminatingStuck,
  'web-empty-volume': webEmptyVolume,
  'web-fails': webFails,
  'web-missing-index': webMissingIndex,
  'web-same-page': webSamePage,
  'web-two-identities': webTwoIdentities,
};
