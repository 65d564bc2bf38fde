# The deployment of Redkite: the shared parts on which Milvus clusters are created, and what creates them.
# One deployment (a stage) hosts many clusters. `docs/architecture.md` explains the parts; resources/ holds one file each.
service: redkite
frameworkVersion: '>=3.40 <5'

provider:
  name: aws
  runtime: nodejs24.x
  region: ${opt:region, env:AWS_REGION, 'eu-central-1'}
  stage: ${opt:stage, 'dev'}
  memorySize: 256
  timeout: 29
  architecture: ${param:architecture}
  logRetentionInDays: ${param:logDays}
  versionFunctions: false
  deploymentMethod: direct
  deploymentBucket: { blockPublicAccess: true }
  # Who called the API, and what it answered. By itself the framework would leave out who.
  logs:
    httpApi:
      format: >-
        {"requestId":"$context.requestId","time":"$context.requestTime","caller":"$context.identity.userArn",
        "subject":"$context.authorizer.claims.sub",
        "ip":"$context.identity.sourceIp","route":"$context.routeKey","path":"$context.path","status":"$context.status",
        "error":"$context.error.message"}
  tracing: { lambda: true }
  stackTags: &tags
    redkite:stage: ${sls:stage}
  tags: *tags
  httpApi:
    payload: '2.0'
  environment:
    STAGE: ${sls:stage}
    REGISTRY_TABLE: !Ref Registry
    POWERTOOLS_SERVICE_NAME: redkite
    OIDC_ROLE_CLAIM: ${param:oidcRoleClaim}

# Every choice a deployment has, with its default. What each may be, and what it is: resources/parameters.cjs, which checks them, and
# docs/deploy-aws.md. A stage may have its own below `default`. `local` is the stage of `npm start`.
params:
  default:
    milvusImage: 'milvusdb/milvus:v{release}'
    etcdImage: quay.io/coreos/etcd:v3.6.16
    # Of your own registry: there is no public one (docs/metastore.md).
    metastoreImage: ''
    architecture: x86_64
    spotRoles: ''
    # With a certificate the load balancer speaks HTTPS, and gRPC with it. Without one: REST over HTTP only.
    certificateArn: ''
    # With a certificate port 80 only sends to HTTPS; `serve` has it serve REST in plain text as well.
    plainHttp: redirect
    entryScheme: internet-facing
    entryCidr: 0.0.0.0/0
    # Tasks have public addresses, so that neither a NAT gateway nor an interface endpoint is paid while everything sleeps.
    outbound: public
    vpcCidr: 10.80.0.0/16
    vpcId: ''
    subnetIds: ''
    entrySubnetIds: ''
    namespaceName: redkite.internal
    brokerType: kafka.t3.small
    brokerVolumeGiB: '20'
    messagesUser: milvus
    messagesArn: ''
    messagesSecretArn: ''
    messagesKeyArn: ''
    messagesSecurityGroupId: ''
    objectsBucket: ''
    keyArn: ''
    # Where clusters may have their metadata beside etcd: `aurora` is made, `host:port` is your own. Either changes nothing for clusters on etcd.
    metadataDatabase: none
    metadataDatabaseSecret: ''
    metadataInstances: '1'
    # People's data, and what stands in the way of its removal, outlive the stack unless somebody asks for less.
    afterRemoval: Retain
    # Requests that are held for sleeping clusters at a time. AWS leaves 100 of an account's concurrency to other functions.
    heldRequests: 300
    # Of these at most so many for one cluster, and fewer the more others hold; the rest gets 503 and Retry-After at once, for which
    # functions have to be left.
    heldPerCluster: 200
    # REST requests that Milvus answers through a function right after a wake, at a time; the others wait their turn.
    relayedRequests: 50
    # How long a request that names no time of its own is held at most. Below the function's timeout, less what Milvus may
    # take for its answer, and below the load balancer's idle timeout.
    holdSeconds: 120
    # A held gRPC request is told to come again once its cluster is awake, and only so long after the rules were opened: its next try
    # may meet any node of the load balancer, and some SDKs give up after 0.2 s.
    rulesSpreadMs: '1500'
    # Who and what wakes no cluster, and which paths do: patterns, comma-separated; `defaults` stands for those in
    # functions/hold-request/known.ts.
    ignoredAgents: defaults
    ignoredPaths: defaults
    usedPaths: defaults
    # Who may sign in at the web console of the deployment: people of an OpenID Connect provider. Without one there is no console here,
    # and `redkite open` serves it.
    oidcIssuer: ''
    oidcClientId: ''
    # By default as Amazon Cognito names the groups of a user.
    oidcRoleClaim: cognito:groups
    # Alarms and where they are told: about 6 USD a month; the mail address has to be confirmed once.
    alarms: 'on'
    alarmEmail: ''
    # A wake that takes longer raises an alarm. As long as requests are held: beyond it some have been refused.
    wakeGoalSeconds: 120
    logDays: 30
    # Registrars at a time, each with up to ten task events.
    registrars: 10
    objectsAddress: s3.${self:provider.region}.amazonaws.com
    objectsPort: '443'
    objectsTls: 'true'
  local:
    milvusImage: ${env:REDKITE_MILVUS_IMAGE, 'unset'}
    etcdImage: ${env:REDKITE_ETCD_IMAGE, 'unset'}
    metastoreImage: ${env:REDKITE_METASTORE_IMAGE, ''}
    metadataDatabase: ${env:REDKITE_METADATA_DATABASE, 'none'}
    certificateArn: ${env:REDKITE_CERTIFICATE_ARN, ''}
    plainHttp: serve
    oidcIssuer: ${env:REDKITE_OIDC_ISSUER, ''}
    oidcClientId: ${env:REDKITE_OIDC_CLIENT_ID, ''}
    objectsAddress: ${env:REDKITE_OBJECTS_ADDRESS, 'unset'}
    objectsPort: ${env:REDKITE_OBJECTS_PORT, 'unset'}
    objectsTls: 'false'
    # The local load balancer is one process, which follows each change at once.
    rulesSpreadMs: '0'
    registrars: 2

plugins:
  - serverless-esbuild
  - ./resources/deployment.cjs

package:
  individually: true

custom:
  esbuild:
    bundle: true
    format: esm
    outputFileExtension: .mjs
    platform: node
    target: node24
    mainFields: [module, main]
    # Less to read when a function starts (decision 16). Names stay as they are, for stacks, in lines that an editor can show.
    minifyWhitespace: true
    minifySyntax: true
    lineLimit: 200
    # Several times as large as the code, and read when a function starts.
    sourcemap: false
    concurrency: 4
    # What a rebuild would need is kept otherwise, for every function: 4 GiB of memory, and a third of the time.
    skipRebuild: true
    plugins: resources/bundling.cjs
    # It does more at a function's start than any function needs (decision 16).
    alias:
      '@aws-sdk/credential-provider-node': ./functions/common/lambda/credentials.ts
    # It reads .proto files for parts of gRPC that no function calls. Nothing of the SDK is here: its version is not left to
    # what the runtime happens to carry.
    exclude: ['@grpc/proto-loader']
    banner:
      # Some dependencies are CommonJS inside and ask for node: modules with require().
      js: import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);
  # Folders that are packaged beside the code of a function, by its name. Local mode packages them by this too.
  beside: { serveConsole: '${file(resources/choices.cjs):consoleFiles}' }
  # Functions that talk to a cluster: inside the VPC, without a way to AWS APIs (and without needing one).
  inside:
    securityGroupIds: [!GetAtt FunctionSecurityGroup.GroupId]
    subnetIds: [!Ref SubnetA, !Ref SubnetB, !Ref SubnetC]
  placement: &placement
    ECS_CLUSTER: !Ref EcsCluster
    SUBNETS: !Join [',', '${file(resources/choices.cjs):taskSubnets}']
    TASK_SECURITY_GROUP: !GetAtt TaskSecurityGroup.GroupId
    ASSIGN_PUBLIC_IP: ${file(resources/choices.cjs):assignPublicIp}
    TASK_EXECUTION_ROLE_ARN: !GetAtt TaskExecutionRole.Arn
    CPU_ARCHITECTURE: ${file(resources/choices.cjs):cpuArchitecture}
  # What the costs of a cluster depend on. Brokers as resources/messages.yml has them.
  costs: &costs
    BROKERS: '3'
    BROKER_TYPE: ${param:brokerType}
    BROKER_VOLUME_GIB: ${param:brokerVolumeGiB}
    OUTBOUND: ${param:outbound}
    SPOT_ROLES: ${param:spotRoles}
    ARCHITECTURE: ${param:architecture}
    ALARMS: ${param:alarms}
    AURORA_INSTANCES: ${file(resources/choices.cjs):auroraInstances}
  # Whose executions are operations of a cluster (functions/keep-operation/tell.ts).
  operations: &operations
    MACHINES: !Join
      - ','
      - - !Ref CreateClusterMachine
        - !Ref SleepClusterMachine
        - !Ref WakeClusterMachine
        - !Ref ReshapeClusterMachine
        - !Ref RecoverClusterMachine
        - !Ref DeleteClusterMachine
        - !Ref ArchiveMetadataMachine
        - !Ref ExamineArchivesMachine
        - !Ref RecoverQuorumMachine
        - !Ref ReplaceMemberMachine
        - !Ref MaintainQuorumMachine
  names: &names
    NAMESPACE_ID: !GetAtt Namespace.Id
    NAMESPACE_NAME: ${param:namespaceName}
  # Where metadata may be in place of etcd. Without an address this deployment has no such database.
  metadata: &metadata
    METASTORE_IMAGE: ${param:metastoreImage}
    METADATA_DATABASE_ADDRESS: ${file(resources/choices.cjs):metadataAddress}
    METADATA_DATABASE_SECRET_ARN: ${file(resources/choices.cjs):metadataSecret}
    METASTORE_ROLE_ARN: !GetAtt MetastoreTaskRole.Arn

functions:
  # --- the API
  acceptCluster:
    handler: functions/accept-cluster/handler.handler
    role: AcceptClusterRole
    environment: { <<: *metadata, CREATE_MACHINE_ARN: !Ref CreateClusterMachine, MILVUS_IMAGE: '${param:milvusImage}' }
    events: [{ httpApi: { method: POST, path: /clusters, authorizer: { type: aws_iam } } }]
  cloneCluster:
    handler: functions/clone-cluster/handler.handler
    role: CloneClusterRole
    environment:
      <<: *metadata
      CREATE_MACHINE_ARN: !Ref CreateClusterMachine
      MILVUS_IMAGE: ${param:milvusImage}
      BUCKET: !Ref Objects
    events: [{ httpApi: { method: POST, path: '/clusters/{name}/actions/clone', authorizer: { type: aws_iam } } }]
  listClusters:
    handler: functions/list-clusters/handler.handler
    role: ListClustersRole
    events: [{ httpApi: { method: GET, path: /clusters, authorizer: { type: aws_iam } } }]
  showCluster:
    handler: functions/show-cluster/handler.handler
    role: ShowClusterRole
    environment: { ECS_CLUSTER: !Ref EcsCluster }
    events: [{ httpApi: { method: GET, path: '/clusters/{name}', authorizer: { type: aws_iam } } }]
  actOnCluster:
    handler: functions/act-on-cluster/handler.handler
    role: ActOnClusterRole
    environment:
      <<: *metadata
      SLEEP_MACHINE_ARN: !Ref SleepClusterMachine
      WAKE_MACHINE_ARN: !Ref WakeClusterMachine
    events: [{ httpApi: { method: POST, path: '/clusters/{name}/actions/{action}', authorizer: { type: aws_iam } } }]

  setIdlePolicy:
    handler: functions/set-idle-policy/handler.handler
    role: SetIdlePolicyRole
    events: [{ httpApi: { method: PUT, path: '/clusters/{name}/idle', authorizer: { type: aws_iam } } }]

  showCost:
    handler: functions/show-cost/handler.handler
    role: ShowCostRole
    environment: { <<: *costs, BUCKET: !Ref Objects }
    events: [{ httpApi: { method: GET, path: '/clusters/{name}/cost', authorizer: { type: aws_iam } } }]

  # The files of the web console, which need no signature. Its requests have routes of their own: resources/sign-in/routes.cjs.
  serveConsole:
    handler: functions/serve-console/handler.handler
    role: ServeConsoleRole
    memorySize: 512
    package: { patterns: '${self:custom.beside.serveConsole}' }
    environment: { OIDC_ISSUER: '${param:oidcIssuer}', OIDC_CLIENT_ID: '${param:oidcClientId}' }
    events:
      - httpApi: { method: GET, path: /console }
      - httpApi: { method: GET, path: '/console/{proxy+}' }

  # --- behind the load balancer
  holdRequest:
    handler: functions/hold-request/handler.handler
    role: HoldRequestRole
    timeout: 240
    reservedConcurrency: ${param:heldRequests}
    environment:
      WAKE_MACHINE_ARN: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-wake-cluster'
      RELAY_FUNCTION: !Ref RelayRequestLambdaFunction
      TARGET_GROUPS: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:targetgroup/redkite-${sls:stage}-hold/'
      HOLD_SECONDS: ${param:holdSeconds}
      RULES_SPREAD_MS: ${param:rulesSpreadMs}
      HELD_PER_CLUSTER: ${param:heldPerCluster}
      HELD_REQUESTS: ${param:heldRequests}
      IGNORED_AGENTS: ${param:ignoredAgents}
      IGNORED_PATHS: ${param:ignoredPaths}
      USED_PATHS: ${param:usedPaths}
  relayRequest:
    handler: functions/relay-request/handler.handler
    role: RelayRequestRole
    timeout: 110
    reservedConcurrency: ${param:relayedRequests}
    vpc: ${self:custom.inside}

  # --- the API of the archives; executions are named by it and read through it
  listArchives:
    handler: functions/list-archives/handler.handler
    role: ListArchivesRole
    environment: { BUCKET: !Ref Objects }
    events: [{ httpApi: { method: GET, path: '/clusters/{name}/archives', authorizer: { type: aws_iam } } }]
  showArchive:
    handler: functions/show-archive/handler.handler
    role: ShowArchiveRole
    environment: { BUCKET: !Ref Objects }
    events: [{ httpApi: { method: GET, path: '/clusters/{name}/archives/{archive}', authorizer: { type: aws_iam } } }]
  takeArchive:
    handler: functions/take-archive/handler.handler
    role: TakeArchiveRole
    environment: { MACHINES: !Ref ArchiveMetadataMachine }
    events: [{ httpApi: { method: POST, path: '/clusters/{name}/archives', authorizer: { type: aws_iam } } }]
  verifyArchive:
    handler: functions/verify-archive/handler.handler
    role: VerifyArchiveRole
    environment: { MACHINES: !Ref ExamineArchivesMachine, BUCKET: !Ref Objects }
    events:
      - httpApi: { method: POST, path: '/clusters/{name}/archives/{archive}/verify', authorizer: { type: aws_iam } }
  compareArchives:
    handler: functions/compare-archives/handler.handler
    role: CompareArchivesRole
    environment: { MACHINES: !Ref ExamineArchivesMachine, BUCKET: !Ref Objects }
    events: [{ httpApi: { method: GET, path: '/clusters/{name}/archives/compare', authorizer: { type: aws_iam } } }]
  restoreCluster:
    handler: functions/restore-cluster/handler.handler
    role: RestoreClusterRole
    environment: { MACHINES: !Ref RecoverQuorumMachine }
    events: [{ httpApi: { method: POST, path: '/clusters/{name}/actions/restore', authorizer: { type: aws_iam } } }]
  recoverCluster:
    handler: functions/recover-cluster/handler.handler
    role: RecoverClusterRole
    environment: { MACHINES: !Ref RecoverClusterMachine }
    events: [{ httpApi: { method: POST, path: '/clusters/{name}/actions/recover', authorizer: { type: aws_iam } } }]
  deleteCluster:
    handler: functions/delete-cluster/handler.handler
    role: DeleteClusterRole
    environment: { DELETE_MACHINE_ARN: !Ref DeleteClusterMachine, BUCKET: !Ref Objects }
    events: [{ httpApi: { method: POST, path: '/clusters/{name}/actions/delete', authorizer: { type: aws_iam } } }]
  undeleteCluster:
    handler: functions/undelete-cluster/handler.handler
    role: UndeleteClusterRole
    events: [{ httpApi: { method: POST, path: '/clusters/{name}/actions/undelete', authorizer: { type: aws_iam } } }]
  scaleCluster:
    handler: functions/scale-cluster/handler.handler
    role: ScaleClusterRole
    environment: { <<: *costs, RESHAPE_MACHINE_ARN: !Ref ReshapeClusterMachine, BUCKET: !Ref Objects }
    events: [{ httpApi: { method: POST, path: '/clusters/{name}/actions/scale', authorizer: { type: aws_iam } } }]
  configureCluster:
    handler: functions/configure-cluster/handler.handler
    role: ConfigureClusterRole
    environment: { <<: *costs, RESHAPE_MACHINE_ARN: !Ref ReshapeClusterMachine, BUCKET: !Ref Objects }
    events: [{ httpApi: { method: POST, path: '/clusters/{name}/actions/configure', authorizer: { type: aws_iam } } }]
  upgradeCluster:
    handler: functions/upgrade-cluster/handler.handler
    role: UpgradeClusterRole
    environment:
      <<: *costs
      RESHAPE_MACHINE_ARN: !Ref ReshapeClusterMachine
      BUCKET: !Ref Objects
      MILVUS_IMAGE: ${param:milvusImage}
    events: [{ httpApi: { method: POST, path: '/clusters/{name}/actions/upgrade', authorizer: { type: aws_iam } } }]
  showExecution:
    handler: functions/show-execution/handler.handler
    role: ShowExecutionRole
    environment: *operations
    events:
      - httpApi: { method: GET, path: '/clusters/{name}/executions/{execution}', authorizer: { type: aws_iam } }
  listOperations:
    handler: functions/list-operations/handler.handler
    role: ListOperationsRole
    environment: *operations
    events: [{ httpApi: { method: GET, path: '/clusters/{name}/operations', authorizer: { type: aws_iam } } }]

  # --- steps of the state machines, outside the VPC
  examineArchives:
    handler: functions/examine-archives/handler.handler
    role: ExamineArchivesRole
    timeout: 900
    memorySize: 1024
    environment: { BUCKET: !Ref Objects }
  planCluster:
    handler: functions/plan-cluster/handler.handler
    role: PlanClusterRole
    environment: { <<: *metadata, MESSAGES_ARN: !Ref Messages, BUCKET: !Ref Objects }
  copyOrigin:
    handler: functions/copy-origin/handler.handler
    role: CopyOriginRole
    timeout: 650
    memorySize: 1024
    environment: { BUCKET: !Ref Objects }
  launchMembers:
    handler: functions/launch-members/handler.handler
    role: LaunchMembersRole
    environment: { <<: [*placement, *names, *metadata], ETCD_IMAGE: '${param:etcdImage}' }
  launchMember:
    handler: functions/launch-member/handler.handler
    role: LaunchMemberRole
    environment:
      <<: [*placement, *metadata]
      NAMESPACE_NAME: ${param:namespaceName}
      ETCD_IMAGE: ${param:etcdImage}
  observeMembers:
    handler: functions/observe-members/handler.handler
    role: ObserveMembersRole
    environment:
      ECS_CLUSTER: !Ref EcsCluster
      NAMESPACE_NAME: ${param:namespaceName}
      ETCD_IMAGE: ${param:etcdImage}
  stopMember:
    handler: functions/stop-member/handler.handler
    role: StopMemberRole
    environment: { ECS_CLUSTER: !Ref EcsCluster }
  finishReplacement:
    handler: functions/finish-replacement/handler.handler
    role: FinishReplacementRole
    environment:
      NAMESPACE_ID: !GetAtt Namespace.Id
      WARM_FUNCTIONS: !Join
        - ','
        - - !Ref AssessQuorumLambdaFunction
          - !Ref PlanRecoveryLambdaFunction
          - !Ref BeginRecoveryLambdaFunction
          - !Ref StopClusterLambdaFunction
          - !Ref AwaitTasksLambdaFunction
          - !Ref PlanClusterLambdaFunction
          - !Ref LaunchMembersLambdaFunction
          - !Ref LaunchServicesLambdaFunction
          - !Ref ProbeQuorumLambdaFunction
          - !Ref RestoreMetadataLambdaFunction
          - !Ref OpenMetadataLambdaFunction
  finishMaintenance:
    handler: functions/finish-maintenance/handler.handler
    role: FinishMaintenanceRole
    environment: { REPLACE_MACHINE_ARN: !Ref ReplaceMemberMachine }
  launchServices:
    handler: functions/launch-services/handler.handler
    role: LaunchServicesRole
    timeout: 60
    environment:
      <<: *placement
      NAMESPACE_NAME: ${param:namespaceName}
      MILVUS_IMAGE: ${param:milvusImage}
      SPOT_ROLES: ${param:spotRoles}
      BUCKET: !Ref Objects
      OBJECTS_ADDRESS: ${param:objectsAddress}
      OBJECTS_PORT: ${param:objectsPort}
      OBJECTS_TLS: ${param:objectsTls}
      MESSAGES_SECRET_ARN: ${file(resources/choices.cjs):messagesSecret}
      TASK_ROLE_ARN: !GetAtt MilvusTaskRole.Arn
  awaitTasks:
    handler: functions/await-tasks/handler.handler
    role: AwaitTasksRole
    environment: { ECS_CLUSTER: !Ref EcsCluster }
  listAddresses:
    handler: functions/list-addresses/handler.handler
    role: ListAddressesRole
    environment: { ECS_CLUSTER: !Ref EcsCluster }
  openMetadata:
    handler: functions/open-metadata/handler.handler
    role: OpenMetadataRole
    environment: *names
  prepareEntry:
    handler: functions/prepare-entry/handler.handler
    role: PrepareEntryRole
    environment:
      VPC_ID: !Ref Vpc
      HTTP_LISTENER_ARN: !If [RedirectsHttp, '', !Ref HttpListener]
      HTTPS_LISTENER_ARN: !If [HasCertificate, !Ref HttpsListener, '']
  checkTargets:
    handler: functions/check-targets/handler.handler
    role: CheckTargetsRole
  openEntry:
    handler: functions/open-entry/handler.handler
    role: OpenEntryRole
  beginRecovery:
    handler: functions/begin-recovery/handler.handler
    role: BeginRecoveryRole
  beginSleep:
    handler: functions/begin-sleep/handler.handler
    role: BeginSleepRole
  divertRequests:
    handler: functions/divert-requests/handler.handler
    role: DivertRequestsRole
  stopCompute:
    handler: functions/stop-compute/handler.handler
    role: StopComputeRole
    environment: { ECS_CLUSTER: !Ref EcsCluster }
  stopMembers:
    handler: functions/stop-members/handler.handler
    role: StopMembersRole
    environment: { ECS_CLUSTER: !Ref EcsCluster, NAMESPACE_ID: !GetAtt Namespace.Id }
  beginWake:
    handler: functions/begin-wake/handler.handler
    role: BeginWakeRole
    environment: { <<: *metadata, MESSAGES_ARN: !Ref Messages, BUCKET: !Ref Objects }
  stopCluster:
    handler: functions/stop-cluster/handler.handler
    role: StopClusterRole
    environment: { ECS_CLUSTER: !Ref EcsCluster, NAMESPACE_ID: !GetAtt Namespace.Id }
  warmFunctions:
    handler: functions/warm-functions/handler.handler
    role: WarmFunctionsRole
  finishOperation:
    handler: functions/finish-operation/handler.handler
    role: FinishOperationRole
  reshapeRole:
    handler: functions/reshape-role/handler.handler
    role: ReshapeRoleRole
    timeout: 60
    environment:
      ECS_CLUSTER: !Ref EcsCluster
      TASK_EXECUTION_ROLE_ARN: !GetAtt TaskExecutionRole.Arn
      TASK_ROLE_ARN: !GetAtt MilvusTaskRole.Arn
      MILVUS_IMAGE: ${param:milvusImage}
  retireTasks:
    handler: functions/retire-tasks/handler.handler
    role: RetireTasksRole
    timeout: 60
    environment: { ECS_CLUSTER: !Ref EcsCluster }
  closeEntry:
    handler: functions/close-entry/handler.handler
    role: CloseEntryRole
    environment:
      HTTP_LISTENER_ARN: !Ref HttpListener
      HTTPS_LISTENER_ARN: !If [HasCertificate, !Ref HttpsListener, '']
  removeCompute:
    handler: functions/remove-compute/handler.handler
    role: RemoveComputeRole
    environment: { ECS_CLUSTER: !Ref EcsCluster, NAMESPACE_ID: !GetAtt Namespace.Id }
  beginDelete:
    handler: functions/begin-delete/handler.handler
    role: BeginDeleteRole
  removeTraces:
    handler: functions/remove-traces/handler.handler
    role: RemoveTracesRole
    timeout: 170
    environment: { <<: [*placement, *names, *metadata] }
  eraseData:
    handler: functions/erase-data/handler.handler
    role: EraseDataRole
    timeout: 320
    environment: { BUCKET: !Ref Objects, MESSAGES_ARN: !Ref Messages }
  finishDelete:
    handler: functions/finish-delete/handler.handler
    role: FinishDeleteRole

  # --- steps of the state machines, inside the VPC
  checkMessaging:
    handler: functions/check-messaging/handler.handler
    role: CheckMessagingRole
    vpc: ${self:custom.inside}
  probeQuorum:
    handler: functions/probe-quorum/handler.handler
    role: ProbeQuorumRole
    vpc: ${self:custom.inside}
  assessQuorum:
    handler: functions/assess-quorum/handler.handler
    role: AssessQuorumRole
    vpc: ${self:custom.inside}
  advanceQuorum:
    handler: functions/advance-quorum/handler.handler
    role: AdvanceQuorumRole
    vpc: ${self:custom.inside}
  planUpgrade:
    handler: functions/plan-upgrade/handler.handler
    role: PlanUpgradeRole
    vpc: ${self:custom.inside}
    environment: { ETCD_IMAGE: '${param:etcdImage}' }
  assessMaintenance:
    handler: functions/assess-maintenance/handler.handler
    role: AssessMaintenanceRole
    timeout: 110
    vpc: ${self:custom.inside}
  maintainMembers:
    handler: functions/maintain-members/handler.handler
    role: MaintainMembersRole
    timeout: 230
    vpc: ${self:custom.inside}
  probeCompute:
    handler: functions/probe-compute/handler.handler
    role: ProbeComputeRole
    vpc: ${self:custom.inside}
  verifyCluster:
    handler: functions/verify-cluster/handler.handler
    role: VerifyClusterRole
    timeout: 90
    memorySize: 512
    vpc: ${self:custom.inside}
  drainNodes:
    handler: functions/drain-nodes/handler.handler
    role: DrainNodesRole
    vpc: ${self:custom.inside}
  flushCluster:
    handler: functions/flush-cluster/handler.handler
    role: FlushClusterRole
    timeout: 60
    memorySize: 512
    vpc: ${self:custom.inside}

  observeActivity:
    handler: functions/observe-activity/handler.handler
    role: ObserveActivityRole
    vpc: ${self:custom.inside}

  archiveMetadata:
    handler: functions/archive-metadata/handler.handler
    role: ArchiveMetadataRole
    timeout: 900
    memorySize: 1024
    vpc: ${self:custom.inside}
    environment: { BUCKET: !Ref Objects }

  planRecovery:
    handler: functions/plan-recovery/handler.handler
    role: PlanRecoveryRole
    timeout: 900
    memorySize: 1024
    vpc: ${self:custom.inside}
    environment: { BUCKET: !Ref Objects }
  restoreMetadata:
    handler: functions/restore-metadata/handler.handler
    role: RestoreMetadataRole
    timeout: 900
    memorySize: 1024
    vpc: ${self:custom.inside}
    environment: { BUCKET: !Ref Objects }

  # --- schedules (resources/events.yml)
  watchClusters:
    handler: functions/watch-clusters/handler.handler
    role: WatchClustersRole
    timeout: 300
    memorySize: 1024
    # By itself Lambda would run a pass that failed twice more, beside those of the next minutes.
    maximumRetryAttempts: 0
    vpc: ${self:custom.inside}
    environment:
      BUCKET: !Ref Objects
      NAMESPACE_NAME: ${param:namespaceName}
      # MiB. V8 lets its young generation grow while thousands of short connections are made, and keeps that: it was half of the
      # function's memory, and with 2 collecting it took a seventh of the work.
      NODE_OPTIONS: --max-semi-space-size=16
  # Looks at one cluster for recover-cluster; it could change nothing.
  assessCluster:
    handler: functions/assess-cluster/handler.handler
    role: AssessClusterRole
    timeout: 60
    environment: &looks
      ECS_CLUSTER: !Ref EcsCluster
      NAMESPACE_ID: !GetAtt Namespace.Id
      VPC_ID: !Ref Vpc
      HTTP_LISTENER_ARN: !If [RedirectsHttp, '', !Ref HttpListener]
      HTTPS_LISTENER_ARN: !If [HasCertificate, !Ref HttpsListener, '']
      MACHINES: !Join
        - ','
        - - !Ref CreateClusterMachine
          - !Ref SleepClusterMachine
          - !Ref WakeClusterMachine
          - !Ref RecoverQuorumMachine
          - !Ref DeleteClusterMachine
          - !Ref ReshapeClusterMachine
  # Asked for by watchClusters every so many minutes, as it has to be outside the VPC.
  sweepClusters:
    handler: functions/sweep-clusters/handler.handler
    role: SweepClustersRole
    timeout: 300
    environment:
      <<: *looks
      SETTLE_FUNCTION: !Ref SettleExecutionLambdaFunction

  # --- the registry's stream (resources/events.yml)
  announcePhase:
    handler: functions/announce-phase/handler.handler
    role: AnnouncePhaseRole

  # --- event rules (resources/events.yml)
  registerTask:
    handler: functions/register-task/handler.handler
    role: RegisterTaskRole
    # Below the time for which the queue hides what it was given (resources/events.yml).
    timeout: 10
    environment:
      NAMESPACE_ID: !GetAtt Namespace.Id
      REPLACE_MACHINE_ARN: !Ref ReplaceMemberMachine
      RETIRE_FUNCTION: !Ref RetireSessionLambdaFunction
      WARM_FUNCTIONS: !Join
        - ','
        - - !Ref ObserveMembersLambdaFunction
          - !Ref AdvanceQuorumLambdaFunction
          - !Ref LaunchMemberLambdaFunction
          - !Ref AwaitTasksLambdaFunction
          - !Ref FinishReplacementLambdaFunction
  retireSession:
    handler: functions/retire-session/handler.handler
    role: RetireSessionRole
    vpc: ${self:custom.inside}
  startRequested:
    handler: functions/start-requested/handler.handler
    role: StartRequestedRole
    environment:
      SWEEP_FUNCTION: !Ref SweepClustersLambdaFunction
      REPLACE_MACHINE_ARN: !Ref ReplaceMemberMachine
      MAINTAIN_MACHINE_ARN: !Ref MaintainQuorumMachine
      SLEEP_MACHINE_ARN: !Ref SleepClusterMachine
      WAKE_MACHINE_ARN: !Ref WakeClusterMachine
      RESHAPE_MACHINE_ARN: !Ref ReshapeClusterMachine
  settleExecution:
    handler: functions/settle-execution/handler.handler
    role: SettleExecutionRole
    onError: !GetAtt LostExecutionEvents.Arn
    environment:
      CLEAN_UP_MACHINE_ARN: !Ref CleanUpClusterMachine
      SLEEP_MACHINE_ARN: !Ref SleepClusterMachine
      WAKE_MACHINE_ARN: !Ref WakeClusterMachine
      RECOVER_MACHINE_ARN: !Ref RecoverQuorumMachine
      RESHAPE_MACHINE_ARN: !Ref ReshapeClusterMachine
  keepOperation:
    handler: functions/keep-operation/handler.handler
    role: KeepOperationRole

resources:
  - ${file(resources/network.yml)}
  - ${file(resources/outbound/${file(resources/choices.cjs):privateSubnets}.yml)}
  - ${file(resources/outbound/${file(resources/choices.cjs):wayOut}.yml)}
  - ${file(resources/outbound/${file(resources/choices.cjs):imagePermission}.yml)}
  - ${file(resources/messages.yml)}
  - ${file(resources/objects.yml)}
  - ${file(resources/metadata/${file(resources/choices.cjs):metadataParts}.yml)}
  - ${file(resources/metadata/${file(resources/choices.cjs):metadataPermission}.yml)}
  - ${file(resources/compute.yml)}
  - ${file(resources/logs.yml)}
  - ${file(resources/discovery.yml)}
  - ${file(resources/entry.yml)}
  - ${file(resources/registry.yml)}
  - ${file(resources/api.yml)}
  - ${file(resources/sign-in/${file(resources/choices.cjs):signInParts}.yml)}
  - ${file(resources/statemachines.yml)}
  - ${file(resources/events.yml)}
  - ${file(resources/alarms.yml)}
  - ${file(resources/dashboard.yml)}
  - ${file(resources/queries.yml)}
  - ${file(resources/function-roles.yml)}
  - ${file(resources/machine-roles.yml)}
