# One role a state machine: the functions it invokes and the machines it starts. `npm run check` compares them with the
# definitions (local/privilege/).
Resources:
  CreateClusterMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: &machines
        Version: '2012-10-17'
        Statement: [{ Effect: Allow, Principal: { Service: states.amazonaws.com }, Action: sts:AssumeRole }]
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt PlanClusterLambdaFunction.Arn
                  - !GetAtt CopyOriginLambdaFunction.Arn
                  - !GetAtt CheckMessagingLambdaFunction.Arn
                  - !GetAtt ArchiveMetadataLambdaFunction.Arn
                  - !GetAtt WarmFunctionsLambdaFunction.Arn
                  - !GetAtt FinishOperationLambdaFunction.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource:
                  - !Ref BootstrapQuorumMachine
                  - !Ref StartComputeMachine
                  - !Ref RegisterEndpointsMachine
                  - !Ref CleanUpClusterMachine
              # Following a nested execution to its end (`.sync:2`) needs these; see the Step Functions guide, "IAM for nested executions".
              - Effect: Allow
                Action: [states:DescribeExecution, states:StopExecution]
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-bootstrap-quorum:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-start-compute:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-register-endpoints:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-clean-up-cluster:*'
              - Effect: Allow
                Action: [events:PutTargets, events:PutRule, events:DescribeRule]
                Resource: !Sub 'arn:${AWS::Partition}:events:${AWS::Region}:${AWS::AccountId}:rule/StepFunctionsGetEventsForStepFunctionsExecutionRule'
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  BootstrapQuorumMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt RestoreMetadataLambdaFunction.Arn
                  - !GetAtt LaunchMembersLambdaFunction.Arn
                  - !GetAtt AwaitTasksLambdaFunction.Arn
                  - !GetAtt ProbeQuorumLambdaFunction.Arn
                  - !GetAtt ListAddressesLambdaFunction.Arn
                  - !GetAtt OpenMetadataLambdaFunction.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref ReplaceMemberMachine
              - Effect: Allow
                Action: [states:DescribeExecution, states:StopExecution]
                Resource: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-replace-member:*'
              - Effect: Allow
                Action: [events:PutTargets, events:PutRule, events:DescribeRule]
                Resource: !Sub 'arn:${AWS::Partition}:events:${AWS::Region}:${AWS::AccountId}:rule/StepFunctionsGetEventsForStepFunctionsExecutionRule'
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  ReplaceMemberMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt ObserveMembersLambdaFunction.Arn
                  - !GetAtt AdvanceQuorumLambdaFunction.Arn
                  - !GetAtt LaunchMemberLambdaFunction.Arn
                  - !GetAtt AwaitTasksLambdaFunction.Arn
                  - !GetAtt StopMemberLambdaFunction.Arn
                  - !GetAtt FinishReplacementLambdaFunction.Arn
                  - !GetAtt PlanUpgradeLambdaFunction.Arn
                  - !GetAtt ArchiveMetadataLambdaFunction.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-recover-quorum'
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  MaintainQuorumMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt ObserveMembersLambdaFunction.Arn
                  - !GetAtt AssessMaintenanceLambdaFunction.Arn
                  - !GetAtt MaintainMembersLambdaFunction.Arn
                  - !GetAtt ArchiveMetadataLambdaFunction.Arn
                  - !GetAtt FinishMaintenanceLambdaFunction.Arn
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  StartComputeMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt LaunchServicesLambdaFunction.Arn
                  - !GetAtt AwaitTasksLambdaFunction.Arn
                  - !GetAtt ProbeComputeLambdaFunction.Arn
                  - !GetAtt ListAddressesLambdaFunction.Arn
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  RegisterEndpointsMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt VerifyClusterLambdaFunction.Arn
                  - !GetAtt PrepareEntryLambdaFunction.Arn
                  - !GetAtt CheckTargetsLambdaFunction.Arn
                  - !GetAtt OpenEntryLambdaFunction.Arn
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  CleanUpClusterMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt CloseEntryLambdaFunction.Arn
                  - !GetAtt RemoveComputeLambdaFunction.Arn
                  - !GetAtt AwaitTasksLambdaFunction.Arn
                  - !GetAtt FinishOperationLambdaFunction.Arn
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  DeleteClusterMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt BeginDeleteLambdaFunction.Arn
                  - !GetAtt CloseEntryLambdaFunction.Arn
                  - !GetAtt RemoveComputeLambdaFunction.Arn
                  - !GetAtt AwaitTasksLambdaFunction.Arn
                  - !GetAtt RemoveTracesLambdaFunction.Arn
                  - !GetAtt EraseDataLambdaFunction.Arn
                  - !GetAtt FinishDeleteLambdaFunction.Arn
                  - !GetAtt FinishOperationLambdaFunction.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref SleepClusterMachine
              # Following a nested execution to its end (`.sync:2`) needs these; see the Step Functions guide, "IAM for nested executions".
              - Effect: Allow
                Action: [states:DescribeExecution, states:StopExecution]
                Resource: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-sleep-cluster:*'
              - Effect: Allow
                Action: [events:PutTargets, events:PutRule, events:DescribeRule]
                Resource: !Sub 'arn:${AWS::Partition}:events:${AWS::Region}:${AWS::AccountId}:rule/StepFunctionsGetEventsForStepFunctionsExecutionRule'
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  RecoverClusterMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt AssessClusterLambdaFunction.Arn
                  - !GetAtt VerifyClusterLambdaFunction.Arn
                  - !GetAtt SettleExecutionLambdaFunction.Arn
                  - !GetAtt SweepClustersLambdaFunction.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource:
                  - !Ref RecoverQuorumMachine
                  - !Ref SleepClusterMachine
                  - !Ref WakeClusterMachine
                  - !Ref DeleteClusterMachine
              # Following a nested execution to its end (`.sync:2`) needs these; see the Step Functions guide, "IAM for nested executions".
              - Effect: Allow
                Action: [states:DescribeExecution, states:StopExecution]
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-recover-quorum:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-sleep-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-wake-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-delete-cluster:*'
              - Effect: Allow
                Action: [events:PutTargets, events:PutRule, events:DescribeRule]
                Resource: !Sub 'arn:${AWS::Partition}:events:${AWS::Region}:${AWS::AccountId}:rule/StepFunctionsGetEventsForStepFunctionsExecutionRule'
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  ArchiveMetadataMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource: !GetAtt ArchiveMetadataLambdaFunction.Arn
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  ExamineArchivesMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource: !GetAtt ExamineArchivesLambdaFunction.Arn
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  RecoverQuorumMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt ObserveMembersLambdaFunction.Arn
                  - !GetAtt AssessQuorumLambdaFunction.Arn
                  - !GetAtt FinishReplacementLambdaFunction.Arn
                  - !GetAtt PlanRecoveryLambdaFunction.Arn
                  - !GetAtt BeginRecoveryLambdaFunction.Arn
                  - !GetAtt ArchiveMetadataLambdaFunction.Arn
                  - !GetAtt StopClusterLambdaFunction.Arn
                  - !GetAtt AwaitTasksLambdaFunction.Arn
                  - !GetAtt PlanClusterLambdaFunction.Arn
                  - !GetAtt FinishOperationLambdaFunction.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource:
                  - !Ref BootstrapQuorumMachine
                  - !Ref StartComputeMachine
                  - !Ref RegisterEndpointsMachine
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-replace-member'
              # Following a nested execution to its end (`.sync:2`) needs these; see the Step Functions guide, "IAM for nested executions".
              - Effect: Allow
                Action: [states:DescribeExecution, states:StopExecution]
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-bootstrap-quorum:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-start-compute:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-register-endpoints:*'
              - Effect: Allow
                Action: [events:PutTargets, events:PutRule, events:DescribeRule]
                Resource: !Sub 'arn:${AWS::Partition}:events:${AWS::Region}:${AWS::AccountId}:rule/StepFunctionsGetEventsForStepFunctionsExecutionRule'
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  SleepClusterMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt BeginSleepLambdaFunction.Arn
                  - !GetAtt ObserveActivityLambdaFunction.Arn
                  - !GetAtt DivertRequestsLambdaFunction.Arn
                  - !GetAtt FlushClusterLambdaFunction.Arn
                  - !GetAtt ArchiveMetadataLambdaFunction.Arn
                  - !GetAtt StopComputeLambdaFunction.Arn
                  - !GetAtt StopMembersLambdaFunction.Arn
                  - !GetAtt AwaitTasksLambdaFunction.Arn
                  - !GetAtt OpenEntryLambdaFunction.Arn
                  - !GetAtt FinishOperationLambdaFunction.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-wake-cluster'
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  ReshapeClusterMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt ArchiveMetadataLambdaFunction.Arn
                  - !GetAtt ReshapeRoleLambdaFunction.Arn
                  - !GetAtt AwaitTasksLambdaFunction.Arn
                  - !GetAtt ProbeComputeLambdaFunction.Arn
                  - !GetAtt CheckTargetsLambdaFunction.Arn
                  - !GetAtt DrainNodesLambdaFunction.Arn
                  - !GetAtt RetireTasksLambdaFunction.Arn
                  - !GetAtt ListAddressesLambdaFunction.Arn
                  - !GetAtt VerifyClusterLambdaFunction.Arn
                  - !GetAtt FinishOperationLambdaFunction.Arn
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
  WakeClusterMachineRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *machines
      Policies:
        - PolicyName: machine
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt BeginWakeLambdaFunction.Arn
                  - !GetAtt CheckMessagingLambdaFunction.Arn
                  - !GetAtt WarmFunctionsLambdaFunction.Arn
                  - !GetAtt FinishOperationLambdaFunction.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource:
                  - !Ref BootstrapQuorumMachine
                  - !Ref StartComputeMachine
                  - !Ref RegisterEndpointsMachine
                  - !Ref SleepClusterMachine
              # Following a nested execution to its end (`.sync:2`) needs these; see the Step Functions guide, "IAM for nested executions".
              - Effect: Allow
                Action: [states:DescribeExecution, states:StopExecution]
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-bootstrap-quorum:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-start-compute:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-register-endpoints:*'
              - Effect: Allow
                Action: [events:PutTargets, events:PutRule, events:DescribeRule]
                Resource: !Sub 'arn:${AWS::Partition}:events:${AWS::Region}:${AWS::AccountId}:rule/StepFunctionsGetEventsForStepFunctionsExecutionRule'
              - Effect: Allow
                Action:
                  [xray:PutTraceSegments, xray:PutTelemetryRecords, xray:GetSamplingRules, xray:GetSamplingTargets]
                Resource: '*'
              - Effect: Allow
                Action:
                  [
                    logs:CreateLogDelivery,
                    logs:GetLogDelivery,
                    logs:UpdateLogDelivery,
                    logs:DeleteLogDelivery,
                    logs:ListLogDeliveries,
                    logs:PutResourcePolicy,
                    logs:DescribeResourcePolicies,
                    logs:DescribeLogGroups,
                  ]
                Resource: '*'
