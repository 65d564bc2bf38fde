# The state machines. Their definitions are statemachines/*.asl.json as they stand; names of functions and of other machines
# are put in here. Execution data is not logged: a task token is a credential.
Resources:
  MachineLogGroup:
    Type: AWS::Logs::LogGroup
    Properties: { LogGroupName: '/aws/vendedlogs/states/redkite-${sls:stage}', RetentionInDays: '${param:logDays}' }
  CreateClusterMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-create-cluster
      RoleArn: !GetAtt CreateClusterMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: &logging
        Level: ERROR
        IncludeExecutionData: false
        Destinations: [{ CloudWatchLogsLogGroup: { LogGroupArn: !GetAtt MachineLogGroup.Arn } }]
      DefinitionString: ${file(resources/definition.cjs):create-cluster}
      DefinitionSubstitutions:
        PlanClusterFunction: !GetAtt PlanClusterLambdaFunction.Arn
        CopyOriginFunction: !GetAtt CopyOriginLambdaFunction.Arn
        CheckMessagingFunction: !GetAtt CheckMessagingLambdaFunction.Arn
        ArchiveMetadataFunction: !GetAtt ArchiveMetadataLambdaFunction.Arn
        FinishOperationFunction: !GetAtt FinishOperationLambdaFunction.Arn
        WarmFunctionsFunction: !GetAtt WarmFunctionsLambdaFunction.Arn
        PrepareEntryFunction: !GetAtt PrepareEntryLambdaFunction.Arn
        VerifyClusterFunction: !GetAtt VerifyClusterLambdaFunction.Arn
        CheckTargetsFunction: !GetAtt CheckTargetsLambdaFunction.Arn
        OpenEntryFunction: !GetAtt OpenEntryLambdaFunction.Arn
        BootstrapQuorumMachine: !Ref BootstrapQuorumMachine
        StartComputeMachine: !Ref StartComputeMachine
        RegisterEndpointsMachine: !Ref RegisterEndpointsMachine
        CleanUpMachine: !Ref CleanUpClusterMachine
  BootstrapQuorumMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-bootstrap-quorum
      RoleArn: !GetAtt BootstrapQuorumMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):bootstrap-quorum}
      DefinitionSubstitutions:
        RestoreMetadataFunction: !GetAtt RestoreMetadataLambdaFunction.Arn
        LaunchMembersFunction: !GetAtt LaunchMembersLambdaFunction.Arn
        AwaitTasksFunction: !GetAtt AwaitTasksLambdaFunction.Arn
        ProbeQuorumFunction: !GetAtt ProbeQuorumLambdaFunction.Arn
        ListAddressesFunction: !GetAtt ListAddressesLambdaFunction.Arn
        OpenMetadataFunction: !GetAtt OpenMetadataLambdaFunction.Arn
        ReplaceMemberMachine: !Ref ReplaceMemberMachine
  ReplaceMemberMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-replace-member
      RoleArn: !GetAtt ReplaceMemberMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):replace-member}
      DefinitionSubstitutions:
        RecoverQuorumMachine: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-recover-quorum'
        ObserveMembersFunction: !GetAtt ObserveMembersLambdaFunction.Arn
        AdvanceQuorumFunction: !GetAtt AdvanceQuorumLambdaFunction.Arn
        LaunchMemberFunction: !GetAtt LaunchMemberLambdaFunction.Arn
        AwaitTasksFunction: !GetAtt AwaitTasksLambdaFunction.Arn
        StopMemberFunction: !GetAtt StopMemberLambdaFunction.Arn
        FinishReplacementFunction: !GetAtt FinishReplacementLambdaFunction.Arn
        PlanUpgradeFunction: !GetAtt PlanUpgradeLambdaFunction.Arn
        ArchiveMetadataFunction: !GetAtt ArchiveMetadataLambdaFunction.Arn
  MaintainQuorumMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      # By hand from the console: {"cluster": "name"}.
      StateMachineName: redkite-${sls:stage}-maintain-quorum
      RoleArn: !GetAtt MaintainQuorumMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):maintain-quorum}
      DefinitionSubstitutions:
        ObserveMembersFunction: !GetAtt ObserveMembersLambdaFunction.Arn
        AssessMaintenanceFunction: !GetAtt AssessMaintenanceLambdaFunction.Arn
        MaintainMembersFunction: !GetAtt MaintainMembersLambdaFunction.Arn
        ArchiveMetadataFunction: !GetAtt ArchiveMetadataLambdaFunction.Arn
        FinishMaintenanceFunction: !GetAtt FinishMaintenanceLambdaFunction.Arn
  StartComputeMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-start-compute
      RoleArn: !GetAtt StartComputeMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):start-compute}
      DefinitionSubstitutions:
        LaunchServicesFunction: !GetAtt LaunchServicesLambdaFunction.Arn
        AwaitTasksFunction: !GetAtt AwaitTasksLambdaFunction.Arn
        ProbeComputeFunction: !GetAtt ProbeComputeLambdaFunction.Arn
        ListAddressesFunction: !GetAtt ListAddressesLambdaFunction.Arn
  RegisterEndpointsMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-register-endpoints
      RoleArn: !GetAtt RegisterEndpointsMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):register-endpoints}
      DefinitionSubstitutions:
        VerifyClusterFunction: !GetAtt VerifyClusterLambdaFunction.Arn
        PrepareEntryFunction: !GetAtt PrepareEntryLambdaFunction.Arn
        CheckTargetsFunction: !GetAtt CheckTargetsLambdaFunction.Arn
        OpenEntryFunction: !GetAtt OpenEntryLambdaFunction.Arn
  CleanUpClusterMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-clean-up-cluster
      RoleArn: !GetAtt CleanUpClusterMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):clean-up-cluster}
      DefinitionSubstitutions:
        CloseEntryFunction: !GetAtt CloseEntryLambdaFunction.Arn
        RemoveComputeFunction: !GetAtt RemoveComputeLambdaFunction.Arn
        AwaitTasksFunction: !GetAtt AwaitTasksLambdaFunction.Arn
        FinishOperationFunction: !GetAtt FinishOperationLambdaFunction.Arn
  DeleteClusterMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      # By hand from the console: {"cluster": "name"}, with "objects" and "archives" ("retain" or "delete") for its data.
      StateMachineName: redkite-${sls:stage}-delete-cluster
      RoleArn: !GetAtt DeleteClusterMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):delete-cluster}
      DefinitionSubstitutions:
        BeginDeleteFunction: !GetAtt BeginDeleteLambdaFunction.Arn
        CloseEntryFunction: !GetAtt CloseEntryLambdaFunction.Arn
        RemoveComputeFunction: !GetAtt RemoveComputeLambdaFunction.Arn
        AwaitTasksFunction: !GetAtt AwaitTasksLambdaFunction.Arn
        RemoveTracesFunction: !GetAtt RemoveTracesLambdaFunction.Arn
        EraseDataFunction: !GetAtt EraseDataLambdaFunction.Arn
        FinishDeleteFunction: !GetAtt FinishDeleteLambdaFunction.Arn
        FinishOperationFunction: !GetAtt FinishOperationLambdaFunction.Arn
        SleepClusterMachine: !Ref SleepClusterMachine
  RecoverClusterMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      # By hand from the console: {"cluster": "name"} (docs/runbooks/recover-cluster.md).
      StateMachineName: redkite-${sls:stage}-recover-cluster
      RoleArn: !GetAtt RecoverClusterMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):recover-cluster}
      DefinitionSubstitutions:
        AssessClusterFunction: !GetAtt AssessClusterLambdaFunction.Arn
        VerifyClusterFunction: !GetAtt VerifyClusterLambdaFunction.Arn
        SettleExecutionFunction: !GetAtt SettleExecutionLambdaFunction.Arn
        SweepClustersFunction: !GetAtt SweepClustersLambdaFunction.Arn
        RecoverQuorumMachine: !Ref RecoverQuorumMachine
        SleepClusterMachine: !Ref SleepClusterMachine
        WakeClusterMachine: !Ref WakeClusterMachine
        DeleteClusterMachine: !Ref DeleteClusterMachine
  ReshapeClusterMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-reshape-cluster
      RoleArn: !GetAtt ReshapeClusterMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):reshape-cluster}
      DefinitionSubstitutions:
        ArchiveMetadataFunction: !GetAtt ArchiveMetadataLambdaFunction.Arn
        ReshapeRoleFunction: !GetAtt ReshapeRoleLambdaFunction.Arn
        AwaitTasksFunction: !GetAtt AwaitTasksLambdaFunction.Arn
        ProbeComputeFunction: !GetAtt ProbeComputeLambdaFunction.Arn
        CheckTargetsFunction: !GetAtt CheckTargetsLambdaFunction.Arn
        DrainNodesFunction: !GetAtt DrainNodesLambdaFunction.Arn
        RetireTasksFunction: !GetAtt RetireTasksLambdaFunction.Arn
        ListAddressesFunction: !GetAtt ListAddressesLambdaFunction.Arn
        VerifyClusterFunction: !GetAtt VerifyClusterLambdaFunction.Arn
        FinishOperationFunction: !GetAtt FinishOperationLambdaFunction.Arn
  ArchiveMetadataMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-archive-metadata
      RoleArn: !GetAtt ArchiveMetadataMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):archive-metadata}
      DefinitionSubstitutions:
        ArchiveMetadataFunction: !GetAtt ArchiveMetadataLambdaFunction.Arn
  ExamineArchivesMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-examine-archives
      RoleArn: !GetAtt ExamineArchivesMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):examine-archives}
      DefinitionSubstitutions:
        ExamineArchivesFunction: !GetAtt ExamineArchivesLambdaFunction.Arn
  RecoverQuorumMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      # By hand from the console: {"cluster": "name"}, with {"restore": {"archive": ...} or {"time": ...}} to choose a state.
      StateMachineName: redkite-${sls:stage}-recover-quorum
      RoleArn: !GetAtt RecoverQuorumMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):recover-quorum}
      DefinitionSubstitutions:
        ObserveMembersFunction: !GetAtt ObserveMembersLambdaFunction.Arn
        AssessQuorumFunction: !GetAtt AssessQuorumLambdaFunction.Arn
        FinishReplacementFunction: !GetAtt FinishReplacementLambdaFunction.Arn
        PlanRecoveryFunction: !GetAtt PlanRecoveryLambdaFunction.Arn
        BeginRecoveryFunction: !GetAtt BeginRecoveryLambdaFunction.Arn
        ArchiveMetadataFunction: !GetAtt ArchiveMetadataLambdaFunction.Arn
        StopClusterFunction: !GetAtt StopClusterLambdaFunction.Arn
        AwaitTasksFunction: !GetAtt AwaitTasksLambdaFunction.Arn
        PlanClusterFunction: !GetAtt PlanClusterLambdaFunction.Arn
        FinishOperationFunction: !GetAtt FinishOperationLambdaFunction.Arn
        BootstrapQuorumMachine: !Ref BootstrapQuorumMachine
        StartComputeMachine: !Ref StartComputeMachine
        RegisterEndpointsMachine: !Ref RegisterEndpointsMachine
        # Its name, not a reference: each of the two machines starts the other.
        ReplaceMemberMachine: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-replace-member'
  SleepClusterMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-sleep-cluster
      RoleArn: !GetAtt SleepClusterMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):sleep-cluster}
      DefinitionSubstitutions:
        BeginSleepFunction: !GetAtt BeginSleepLambdaFunction.Arn
        ObserveActivityFunction: !GetAtt ObserveActivityLambdaFunction.Arn
        DivertRequestsFunction: !GetAtt DivertRequestsLambdaFunction.Arn
        FlushClusterFunction: !GetAtt FlushClusterLambdaFunction.Arn
        ArchiveMetadataFunction: !GetAtt ArchiveMetadataLambdaFunction.Arn
        StopComputeFunction: !GetAtt StopComputeLambdaFunction.Arn
        StopMembersFunction: !GetAtt StopMembersLambdaFunction.Arn
        AwaitTasksFunction: !GetAtt AwaitTasksLambdaFunction.Arn
        OpenEntryFunction: !GetAtt OpenEntryLambdaFunction.Arn
        FinishOperationFunction: !GetAtt FinishOperationLambdaFunction.Arn
        # Its name, not a reference: each of the two machines starts the other.
        WakeClusterMachine: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-wake-cluster'
  WakeClusterMachine:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: redkite-${sls:stage}-wake-cluster
      RoleArn: !GetAtt WakeClusterMachineRole.Arn
      TracingConfiguration: { Enabled: true }
      LoggingConfiguration: *logging
      DefinitionString: ${file(resources/definition.cjs):wake-cluster}
      DefinitionSubstitutions:
        BeginWakeFunction: !GetAtt BeginWakeLambdaFunction.Arn
        CheckMessagingFunction: !GetAtt CheckMessagingLambdaFunction.Arn
        WarmFunctionsFunction: !GetAtt WarmFunctionsLambdaFunction.Arn
        ProbeQuorumFunction: !GetAtt ProbeQuorumLambdaFunction.Arn
        RestoreMetadataFunction: !GetAtt RestoreMetadataLambdaFunction.Arn
        OpenMetadataFunction: !GetAtt OpenMetadataLambdaFunction.Arn
        RelayRequestFunction: !GetAtt RelayRequestLambdaFunction.Arn
        PrepareEntryFunction: !GetAtt PrepareEntryLambdaFunction.Arn
        VerifyClusterFunction: !GetAtt VerifyClusterLambdaFunction.Arn
        CheckTargetsFunction: !GetAtt CheckTargetsLambdaFunction.Arn
        OpenEntryFunction: !GetAtt OpenEntryLambdaFunction.Arn
        FinishOperationFunction: !GetAtt FinishOperationLambdaFunction.Arn
        BootstrapQuorumMachine: !Ref BootstrapQuorumMachine
        StartComputeMachine: !Ref StartComputeMachine
        RegisterEndpointsMachine: !Ref RegisterEndpointsMachine
        SleepClusterMachine: !Ref SleepClusterMachine
Outputs:
  CreateClusterMachineArn:
    Description: State machine that creates clusters.
    Value: !Ref CreateClusterMachine
