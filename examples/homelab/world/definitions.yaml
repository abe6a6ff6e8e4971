# The custom kinds that the example's software installs, by scope and API version.
Namespaced:
  acme.cert-manager.io/v1: [Challenge, Order]
  argoproj.io/v1alpha1: [AppProject, Application, ApplicationSet]
  bitnami.com/v1alpha1: [SealedSecret]
  cert-manager.io/v1: [Certificate, CertificateRequest, Issuer]
  cilium.io/v2: [CiliumEndpoint, CiliumEnvoyConfig, CiliumLocalRedirectPolicy, CiliumNetworkPolicy, CiliumNodeConfig]
  cilium.io/v2alpha1: [CiliumGatewayClassConfig]
  extensions.istio.io/v1alpha1: [TrafficExtension, WasmPlugin]
  gateway.networking.k8s.io/v1: [BackendTLSPolicy, GRPCRoute, Gateway, HTTPRoute, ListenerSet, ReferenceGrant, TCPRoute,
    TLSRoute, UDPRoute]
  longhorn.io/v1beta2: [BackingImage, BackingImageDataSource, BackingImageManager, Backup, BackupBackingImage,
    BackupTarget, BackupVolume, Engine, EngineFrontend, EngineImage, InstanceManager, Node, Orphan, RecurringJob,
    Replica, Setting, Shard, ShardGroup, ShareManager, Snapshot, SupportBundle, SystemBackup, SystemRestore, Volume,
    VolumeAttachment]
  monitoring.coreos.com/v1: [Alertmanager, PodMonitor, Probe, Prometheus, PrometheusRule, ServiceMonitor, ThanosRuler]
  monitoring.coreos.com/v1alpha1: [AlertmanagerConfig, PrometheusAgent, ScrapeConfig]
  networking.istio.io/v1: [DestinationRule, Gateway, ServiceEntry, Sidecar, VirtualService, WorkloadEntry,
    WorkloadGroup]
  networking.istio.io/v1alpha3: [EnvoyFilter]
  networking.istio.io/v1beta1: [ProxyConfig]
  postgresql.cnpg.io/v1: [Backup, Cluster, Database, DatabaseRole, FailoverQuorum, ImageCatalog, Pooler, Publication,
    ScheduledBackup, Subscription]
  security.istio.io/v1: [AuthorizationPolicy, PeerAuthentication, RequestAuthentication]
  telemetry.istio.io/v1: [Telemetry]
  velero.io/v1: [Backup, BackupStorageLocation, PodVolumeBackup, Restore, Schedule]
Cluster:
  cert-manager.io/v1: [ClusterIssuer]
  cilium.io/v2: [CiliumBGPAdvertisement, CiliumBGPClusterConfig, CiliumBGPNodeConfig, CiliumBGPNodeConfigOverride,
    CiliumBGPPeerConfig, CiliumCIDRGroup, CiliumClusterwideEnvoyConfig, CiliumClusterwideNetworkPolicy,
    CiliumEgressGatewayPolicy, CiliumIdentity, CiliumLoadBalancerIPPool, CiliumNode]
  cilium.io/v2alpha1: [CiliumEndpointSlice, CiliumL2AnnouncementPolicy, CiliumPodIPPool]
  gateway.networking.k8s.io/v1: [GatewayClass]
  kyverno.io/v1: [ClusterPolicy]
  postgresql.cnpg.io/v1: [ClusterImageCatalog]
