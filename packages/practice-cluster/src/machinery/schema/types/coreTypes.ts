/** The kinds of the core group. See `parseTypes` for the notation. */
export const CORE_TYPES = `
AttachedVolume
  devicePath string, name string
ClientIPConfig
  timeoutSeconds int32
ConfigMap
  apiVersion string, binaryData {bytes}, data {string}, immutable bool,
  kind string, metadata ObjectMeta~
ConfigMapNodeConfigSource
  kubeletConfigKey string, name string, namespace string,
  resourceVersion string, uid string
DaemonEndpoint
  Port int32
EndpointAddress
  hostname string, ip string, nodeName string, targetRef ObjectReference!
EndpointPort
  appProtocol string, name string, port int32, protocol string
EndpointSubset
  addresses [EndpointAddress!], notReadyAddresses [EndpointAddress!],
  ports [EndpointPort!]
Endpoints
  apiVersion string, kind string, metadata ObjectMeta~,
  subsets [EndpointSubset]
Event
  action string, apiVersion string, count int32, eventTime time,
  firstTimestamp time, involvedObject ObjectReference!~, kind string,
  lastTimestamp time, message string, metadata ObjectMeta~, reason string,
  related ObjectReference!, reportingComponent string, reportingInstance string,
  series EventSeries, source EventSource~, type string
EventSeries
  count int32, lastObservedTime time
EventSource
  component string, host string
LinuxContainerUser
  gid int64, supplementalGroups [int64], uid int64
LoadBalancerIngress
  hostname string, ip string, ipMode string, ports [PortStatus]
LoadBalancerStatus
  ingress [LoadBalancerIngress]
Namespace
  apiVersion string, kind string, metadata ObjectMeta~, spec NamespaceSpec~,
  status NamespaceStatus~
NamespaceCondition
  lastTransitionTime time, message string, reason string, status string,
  type string
NamespaceSpec
  finalizers [string]
NamespaceStatus
  conditions [NamespaceCondition]@type, phase string
Node
  apiVersion string, kind string, metadata ObjectMeta~, spec NodeSpec~,
  status NodeStatus~
NodeAddress
  address string, type string
NodeCondition
  lastHeartbeatTime time, lastTransitionTime time, message string,
  reason string, status string, type string
NodeConfigSource
  configMap ConfigMapNodeConfigSource
NodeConfigStatus
  active NodeConfigSource, assigned NodeConfigSource, error string,
  lastKnownGood NodeConfigSource
NodeDaemonEndpoints
  kubeletEndpoint DaemonEndpoint~
NodeFeatures
  supplementalGroupsPolicy bool
NodeRuntimeHandler
  features NodeRuntimeHandlerFeatures, name string
NodeRuntimeHandlerFeatures
  recursiveReadOnlyMounts bool, userNamespaces bool
NodeSpec
  configSource NodeConfigSource, externalID string, podCIDR string,
  podCIDRs [string]@, providerID string, taints [Taint], unschedulable bool
NodeStatus
  addresses [NodeAddress]@type, allocatable {quantity}, capacity {quantity},
  conditions [NodeCondition]@type, config NodeConfigStatus,
  daemonEndpoints NodeDaemonEndpoints~, features NodeFeatures,
  images [ContainerImage], nodeInfo NodeSystemInfo~, phase string,
  runtimeHandlers [NodeRuntimeHandler], volumesAttached [AttachedVolume],
  volumesInUse [string]
NodeSwapStatus
  capacity int64
NodeSystemInfo
  architecture string, bootID string, containerRuntimeVersion string,
  kernelVersion string, kubeProxyVersion string, kubeletVersion string,
  machineID string, operatingSystem string, osImage string, swap NodeSwapStatus,
  systemUUID string
ObjectReference
  apiVersion string, fieldPath string, kind string, name string,
  namespace string, resourceVersion string, uid string
PortStatus
  error string, port int32, protocol string
Secret
  apiVersion string, data {bytes}, immutable bool, kind string,
  metadata ObjectMeta~, stringData {string}, type string
Service
  apiVersion string, kind string, metadata ObjectMeta~, spec ServiceSpec~,
  status ServiceStatus~
ServiceAccount
  apiVersion string, automountServiceAccountToken bool,
  imagePullSecrets [LocalObjectReference!], kind string, metadata ObjectMeta~,
  secrets [ObjectReference!]@name
ServicePort
  appProtocol string, name string, nodePort int32, port int32,
  protocol string=TCP, targetPort intOrString
ServiceSpec
  allocateLoadBalancerNodePorts bool, clusterIP string, clusterIPs [string],
  externalIPs [string], externalName string, externalTrafficPolicy string,
  healthCheckNodePort int32, internalTrafficPolicy string, ipFamilies [string],
  ipFamilyPolicy string, loadBalancerClass string, loadBalancerIP string,
  loadBalancerSourceRanges [string], ports [ServicePort]@port+protocol,
  publishNotReadyAddresses bool, selector {string}!, sessionAffinity string,
  sessionAffinityConfig SessionAffinityConfig, trafficDistribution string,
  type string
ServiceStatus
  conditions [Condition]@type, loadBalancer LoadBalancerStatus~
Taint
  effect string, key string, timeAdded time, value string
TypedLocalObjectReference
  apiGroup string, kind string, name string
TypedObjectReference
  apiGroup string, kind string, name string, namespace string
`;
