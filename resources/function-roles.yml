# One role a function, with just what it calls, no further than this stage: `npm run check` compares them with the code
# (local/privilege/). Where AWS knows no resource for an action, the resource is '*'.
Resources:
  AcceptClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: &functions
        Version: '2012-10-17'
        Statement: [{ Effect: Allow, Principal: { Service: lambda.amazonaws.com }, Action: sts:AssumeRole }]
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - &logs
                Effect: Allow
                Action: [logs:CreateLogStream, logs:PutLogEvents]
                Resource: !GetAtt FunctionLogGroup.Arn
              - &traces
                Effect: Allow
                Action: [xray:PutTraceSegments, xray:PutTelemetryRecords]
                Resource: '*'
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem, dynamodb:Query]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !Sub '${Registry.Arn}/index/clusters'
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref CreateClusterMachine
  CloneClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem, dynamodb:Query]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !Sub '${Registry.Arn}/index/clusters'
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref CreateClusterMachine
              - Effect: Allow
                Action: s3:GetObject
                Resource: !Sub '${Objects.Arn}/metadata/*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: metadata/* } }
  ListClustersRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !Sub '${Registry.Arn}/index/clusters'
  ShowClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:DescribeServices
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:service/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: ecs:DescribeTasks
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
  ServeConsoleRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
  HoldRequestRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:Query, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-wake-cluster'
              - Effect: Allow
                Action: states:DescribeExecution
                Resource: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-wake-cluster:*'
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource: !GetAtt RelayRequestLambdaFunction.Arn
  RelayRequestRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !GetAtt Registry.Arn
  ListArchivesRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: s3:GetObject
                Resource: !Sub '${Objects.Arn}/metadata/*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                # IfExists: a read of a missing key asks for this permission without naming a prefix. Without it S3 answers 403, not 404.
                Condition: { StringLikeIfExists: { s3:prefix: metadata/* } }
  ShowArchiveRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: s3:GetObject
                Resource: !Sub '${Objects.Arn}/metadata/*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: metadata/* } }
  TakeArchiveRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-archive-metadata'
              - Effect: Allow
                Action: states:DescribeExecution
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-archive-metadata:*'
  VerifyArchiveRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: s3:GetObject
                Resource: !Sub '${Objects.Arn}/metadata/*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: metadata/* } }
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-examine-archives'
              - Effect: Allow
                Action: states:DescribeExecution
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-examine-archives:*'
  CompareArchivesRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: s3:GetObject
                Resource: !Sub '${Objects.Arn}/metadata/*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: metadata/* } }
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-examine-archives'
              - Effect: Allow
                Action: states:DescribeExecution
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-examine-archives:*'
  RestoreClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:stateMachine:redkite-${sls:stage}-recover-quorum'
              - Effect: Allow
                Action: states:DescribeExecution
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-recover-quorum:*'
  RecoverClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref RecoverClusterMachine
              - Effect: Allow
                Action: states:DescribeExecution
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-recover-cluster:*'
  DeleteClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref DeleteClusterMachine
  UndeleteClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem, dynamodb:Query]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !Sub '${Registry.Arn}/index/clusters'
  ScaleClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref ReshapeClusterMachine
              - Effect: Allow
                Action: s3:GetObject
                Resource: !Sub '${Objects.Arn}/settings/prices.json'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringEqualsIfExists: { s3:prefix: settings/prices.json } }
  ConfigureClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref ReshapeClusterMachine
              - Effect: Allow
                Action: s3:GetObject
                Resource: !Sub '${Objects.Arn}/settings/prices.json'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringEqualsIfExists: { s3:prefix: settings/prices.json } }
  UpgradeClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref ReshapeClusterMachine
              - Effect: Allow
                Action: s3:GetObject
                Resource: !Sub '${Objects.Arn}/settings/prices.json'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringEqualsIfExists: { s3:prefix: settings/prices.json } }
  ShowExecutionRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: [states:DescribeExecution, states:GetExecutionHistory]
                Resource: &operations
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-create-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-sleep-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-wake-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-reshape-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-recover-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-delete-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-archive-metadata:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-examine-archives:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-recover-quorum:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-replace-member:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-maintain-quorum:*'
              # Of what works for these, the steps alone are told.
              - Effect: Allow
                Action: states:GetExecutionHistory
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-bootstrap-quorum:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-start-compute:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-register-endpoints:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-clean-up-cluster:*'
  ListOperationsRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:Query]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:DescribeExecution
                Resource: *operations
  KeepOperationRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:PutItem
                Resource: !GetAtt Registry.Arn
  ExamineArchivesRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [s3:GetObject, s3:PutObject]
                Resource: !Sub '${Objects.Arn}/metadata/*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: metadata/* } }
  PlanClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: kafka:DescribeClusterV2
                Resource: !Ref Messages
              - Effect: Allow
                Action: kafka:GetBootstrapBrokers
                Resource: '*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
  CopyOriginRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: [s3:GetObject, s3:PutObject]
                Resource: [!Sub '${Objects.Arn}/metadata/*', !Sub '${Objects.Arn}/clusters/*']
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: [metadata/*, clusters/*] } }
  LaunchMembersRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: [ecs:DescribeTasks, ecs:StopTask]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: ecs:RegisterTaskDefinition
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
              - Effect: Allow
                Action: ecs:TagResource
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
              - Effect: Allow
                Action: ecs:RunTask
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: ecs:TagResource
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: iam:PassRole
                Resource: [!GetAtt TaskExecutionRole.Arn, !GetAtt MetastoreTaskRole.Arn]
              - Effect: Allow
                # AWS's list names both, and the id of the service is still to be made up.
                Action: servicediscovery:CreateService
                Resource:
                  - !GetAtt Namespace.Arn
                  - !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                # Has no resources.
                Action: servicediscovery:TagResource
                Resource: '*'
                Condition: { StringEquals: { 'aws:RequestTag/redkite:stage': '${sls:stage}' } }
  LaunchMemberRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem, dynamodb:Query, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:DescribeTasks
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: ecs:RegisterTaskDefinition
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
              - Effect: Allow
                Action: ecs:TagResource
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
              - Effect: Allow
                Action: ecs:RunTask
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: ecs:TagResource
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: iam:PassRole
                Resource: [!GetAtt TaskExecutionRole.Arn, !GetAtt MetastoreTaskRole.Arn]
  ObserveMembersRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:Query, dynamodb:PutItem, dynamodb:UpdateItem, dynamodb:DeleteItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: ecs:DescribeTasks
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
  StopMemberRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: ecs:StopTask
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
  FinishReplacementRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem, dynamodb:DeleteItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: servicediscovery:RegisterInstance
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: route53:ChangeResourceRecordSets
                Resource: !Sub 'arn:${AWS::Partition}:route53:::hostedzone/${Namespace.HostedZoneId}'
              - Effect: Allow
                Action: [route53:GetHealthCheck, route53:UpdateHealthCheck]
                Resource: !Sub 'arn:${AWS::Partition}:route53:::healthcheck/*'
              - Effect: Allow
                Action: route53:CreateHealthCheck
                Resource: '*'
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt AssessQuorumLambdaFunction.Arn
                  - !GetAtt PlanRecoveryLambdaFunction.Arn
                  - !GetAtt BeginRecoveryLambdaFunction.Arn
                  - !GetAtt StopClusterLambdaFunction.Arn
                  - !GetAtt AwaitTasksLambdaFunction.Arn
                  - !GetAtt PlanClusterLambdaFunction.Arn
                  - !GetAtt LaunchMembersLambdaFunction.Arn
                  - !GetAtt LaunchServicesLambdaFunction.Arn
                  - !GetAtt ProbeQuorumLambdaFunction.Arn
                  - !GetAtt RestoreMetadataLambdaFunction.Arn
                  - !GetAtt OpenMetadataLambdaFunction.Arn
  LaunchServicesRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:RegisterTaskDefinition
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
              - Effect: Allow
                Action: ecs:TagResource
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
              - Effect: Allow
                Action: [ecs:DescribeServices, ecs:CreateService, ecs:UpdateService, ecs:TagResource]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:service/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: iam:PassRole
                Resource: [!GetAtt TaskExecutionRole.Arn, !GetAtt MilvusTaskRole.Arn]
  AwaitTasksRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:Query, dynamodb:PutItem, dynamodb:DeleteItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: ecs:DescribeTasks
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: [states:SendTaskSuccess, states:SendTaskFailure]
                Resource: '*'
  ListAddressesRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: ecs:DescribeTasks
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
  OpenMetadataRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:Query, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: servicediscovery:RegisterInstance
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: route53:ChangeResourceRecordSets
                Resource: !Sub 'arn:${AWS::Partition}:route53:::hostedzone/${Namespace.HostedZoneId}'
              - Effect: Allow
                Action: [route53:GetHealthCheck, route53:UpdateHealthCheck]
                Resource: !Sub 'arn:${AWS::Partition}:route53:::healthcheck/*'
              - Effect: Allow
                Action: route53:CreateHealthCheck
                Resource: '*'
  PrepareEntryRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:Query, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: [elasticloadbalancing:CreateTargetGroup, elasticloadbalancing:AddTags]
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:targetgroup/rk-*/*'
                Condition: { StringEquals: { 'aws:RequestTag/redkite:stage': '${sls:stage}' } }
              - Effect: Allow
                Action: elasticloadbalancing:RegisterTargets
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:targetgroup/rk-*/*'
                # A group that is gone has no tags: it has to be told as not found, not as denied.
                Condition: { StringEqualsIfExists: { 'aws:ResourceTag/redkite:stage': '${sls:stage}' } }
              - Effect: Allow
                Action: elasticloadbalancing:CreateRule
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:listener/app/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: elasticloadbalancing:AddTags
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:listener-rule/app/redkite-${sls:stage}/*'
                Condition: { StringEquals: { 'aws:RequestTag/redkite:stage': '${sls:stage}' } }
              - Effect: Allow
                Action: [elasticloadbalancing:ModifyRule, elasticloadbalancing:DeleteRule]
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:listener-rule/app/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: elasticloadbalancing:DescribeRules
                Resource: '*'
  CheckTargetsRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: elasticloadbalancing:DescribeTargetHealth
                Resource: '*'
  OpenEntryRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: elasticloadbalancing:ModifyRule
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:listener-rule/app/redkite-${sls:stage}/*'
  FinishOperationRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
  ReshapeRoleRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:DescribeTaskDefinition
                Resource: '*'
              - Effect: Allow
                Action: [ecs:RegisterTaskDefinition, ecs:TagResource]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
              - Effect: Allow
                Action: iam:PassRole
                Resource: [!GetAtt TaskExecutionRole.Arn, !GetAtt MilvusTaskRole.Arn]
              - Effect: Allow
                Action: [ecs:DescribeServices, ecs:UpdateService]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:service/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: [ecs:DescribeTasks, ecs:UpdateTaskProtection]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
  RetireTasksRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:UpdateService
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:service/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: [ecs:DescribeTasks, ecs:StopTask, ecs:UpdateTaskProtection]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: elasticloadbalancing:DeregisterTargets
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:targetgroup/rk-*/*'
                # A group that is gone has no tags: it has to be told as not found, not as denied.
                Condition: { StringEqualsIfExists: { 'aws:ResourceTag/redkite:stage': '${sls:stage}' } }
              - Effect: Allow
                Action: elasticloadbalancing:DescribeTargetHealth
                Resource: '*'
  DrainNodesRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !GetAtt Registry.Arn
  CloseEntryRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: elasticloadbalancing:DeleteRule
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:listener-rule/app/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: elasticloadbalancing:DeleteTargetGroup
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:targetgroup/rk-*/*'
                # A group that is gone has no tags: it has to be told as not found, not as denied.
                Condition: { StringEqualsIfExists: { 'aws:ResourceTag/redkite:stage': '${sls:stage}' } }
              - Effect: Allow
                Action: [elasticloadbalancing:DescribeTargetGroups, elasticloadbalancing:DescribeRules]
                Resource: '*'
  RemoveComputeRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: ecs:DescribeTasks
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: ecs:StopTask
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: ecs:DeleteService
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:service/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: servicediscovery:ListInstances
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: [servicediscovery:DeregisterInstance, servicediscovery:DeleteService]
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: route53:ChangeResourceRecordSets
                Resource: !Sub 'arn:${AWS::Partition}:route53:::hostedzone/${Namespace.HostedZoneId}'
              - Effect: Allow
                Action: [route53:GetHealthCheck, route53:UpdateHealthCheck, route53:DeleteHealthCheck]
                Resource: !Sub 'arn:${AWS::Partition}:route53:::healthcheck/*'
  BeginDeleteRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
  RemoveTracesRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:Query, dynamodb:DeleteItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: [ecs:ListTaskDefinitions, ecs:DeregisterTaskDefinition]
                Resource: '*'
              - Effect: Allow
                Action: servicediscovery:ListServices
                Resource: '*'
              - Effect: Allow
                Action: servicediscovery:ListInstances
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: [servicediscovery:DeregisterInstance, servicediscovery:DeleteService]
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: route53:ChangeResourceRecordSets
                Resource: !Sub 'arn:${AWS::Partition}:route53:::hostedzone/${Namespace.HostedZoneId}'
              - Effect: Allow
                Action: [route53:GetHealthCheck, route53:UpdateHealthCheck, route53:DeleteHealthCheck]
                Resource: !Sub 'arn:${AWS::Partition}:route53:::healthcheck/*'
              # For the task that drops its database.
              - Effect: Allow
                Action: ecs:RegisterTaskDefinition
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
              - Effect: Allow
                Action: ecs:TagResource
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
              - Effect: Allow
                Action: ecs:RunTask
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task-definition/redkite-${sls:stage}-*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: ecs:TagResource
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: iam:PassRole
                Resource: [!GetAtt TaskExecutionRole.Arn, !GetAtt MetastoreTaskRole.Arn]
  EraseDataRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: s3:DeleteObject
                Resource: [!Sub '${Objects.Arn}/metadata/*', !Sub '${Objects.Arn}/clusters/*']
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: [metadata/*, clusters/*] } }
              - Effect: Allow
                Action: [kafka:ListTopics, kafka-cluster:Connect]
                Resource: !Ref Messages
              # The ARN of a topic has `topic` where that of its brokers has `cluster`, and its name at the end.
              - Effect: Allow
                Action: kafka-cluster:DescribeTopic
                Resource: !Join ['', [&topics !Join [':topic/', !Split [':cluster/', !Ref Messages]], '/*']]
              # Those of Milvus alone: others may have theirs on the same brokers.
              - Effect: Allow
                Action: [kafka:DeleteTopic, kafka-cluster:DeleteTopic]
                Resource:
                  - !Join ['', [*topics, '/*-rootcoord-dml_*']]
                  - !Join ['', [*topics, '/*-replicate-msg']]
                  - !Join ['', [*topics, '/*-datacoord-timetick-channel']]
  FinishDeleteRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:Query, dynamodb:PutItem, dynamodb:UpdateItem, dynamodb:DeleteItem]
                Resource: !GetAtt Registry.Arn
  CheckMessagingRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
  ProbeQuorumRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
  AssessQuorumRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !GetAtt Registry.Arn
  PlanUpgradeRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
  AssessMaintenanceRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
  MaintainMembersRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem]
                Resource: !GetAtt Registry.Arn
  FinishMaintenanceRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem, dynamodb:UpdateItem, dynamodb:DeleteItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref ReplaceMemberMachine
  AdvanceQuorumRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !GetAtt Registry.Arn
  ProbeComputeRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
  VerifyClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
  RegisterTaskRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [sqs:ReceiveMessage, sqs:DeleteMessage, sqs:GetQueueAttributes]
                Resource: !GetAtt TaskEvents.Arn
              - Effect: Allow
                Action: [dynamodb:PutItem, dynamodb:Query, dynamodb:DeleteItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: !Ref ReplaceMemberMachine
              - Effect: Allow
                Action: [servicediscovery:RegisterInstance, servicediscovery:DeregisterInstance]
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: route53:ChangeResourceRecordSets
                Resource: !Sub 'arn:${AWS::Partition}:route53:::hostedzone/${Namespace.HostedZoneId}'
              - Effect: Allow
                Action: [route53:GetHealthCheck, route53:UpdateHealthCheck, route53:DeleteHealthCheck]
                Resource: !Sub 'arn:${AWS::Partition}:route53:::healthcheck/*'
              - Effect: Allow
                Action: route53:CreateHealthCheck
                Resource: '*'
              - Effect: Allow
                Action: [elasticloadbalancing:RegisterTargets, elasticloadbalancing:DeregisterTargets]
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:targetgroup/rk-*/*'
                # A group that is gone has no tags: it has to be told as not found, not as denied.
                Condition: { StringEqualsIfExists: { 'aws:ResourceTag/redkite:stage': '${sls:stage}' } }
              - Effect: Allow
                Action: [states:SendTaskSuccess, states:SendTaskFailure]
                Resource: '*'
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt ObserveMembersLambdaFunction.Arn
                  - !GetAtt AdvanceQuorumLambdaFunction.Arn
                  - !GetAtt LaunchMemberLambdaFunction.Arn
                  - !GetAtt AwaitTasksLambdaFunction.Arn
                  - !GetAtt FinishReplacementLambdaFunction.Arn
                  - !GetAtt RetireSessionLambdaFunction.Arn
  RetireSessionRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !GetAtt Registry.Arn
  StartRequestedRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:DescribeStream, dynamodb:GetRecords, dynamodb:GetShardIterator]
                Resource: !GetAtt Registry.StreamArn
              - Effect: Allow
                Action: dynamodb:ListStreams
                Resource: '*'
              - Effect: Allow
                Action: [dynamodb:DeleteItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource:
                  [
                    !Ref ReplaceMemberMachine,
                    !Ref MaintainQuorumMachine,
                    !Ref SleepClusterMachine,
                    !Ref WakeClusterMachine,
                    !Ref ReshapeClusterMachine,
                  ]
              - Effect: Allow
                Action: states:DescribeExecution
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-replace-member:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-maintain-quorum:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-sleep-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-wake-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-reshape-cluster:*'
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource: !GetAtt SweepClustersLambdaFunction.Arn
  SettleExecutionRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem, dynamodb:DeleteItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource:
                  - !Ref CleanUpClusterMachine
                  - !Ref SleepClusterMachine
                  - !Ref WakeClusterMachine
                  - !Ref RecoverQuorumMachine
                  - !Ref ReshapeClusterMachine
              - Effect: Allow
                Action: sqs:SendMessage
                Resource: !GetAtt LostExecutionEvents.Arn
  WarmFunctionsRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource:
                  - !GetAtt ProbeQuorumLambdaFunction.Arn
                  - !GetAtt RestoreMetadataLambdaFunction.Arn
                  - !GetAtt OpenMetadataLambdaFunction.Arn
                  - !GetAtt PrepareEntryLambdaFunction.Arn
                  - !GetAtt VerifyClusterLambdaFunction.Arn
                  - !GetAtt CheckTargetsLambdaFunction.Arn
                  - !GetAtt OpenEntryLambdaFunction.Arn
                  - !GetAtt FinishOperationLambdaFunction.Arn
                  - !GetAtt RelayRequestLambdaFunction.Arn
  WatchClustersRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem, dynamodb:UpdateItem, dynamodb:DeleteItem, dynamodb:Query]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !Sub '${Registry.Arn}/index/clusters'
              - Effect: Allow
                Action: [s3:GetObject, s3:PutObject, s3:DeleteObject]
                Resource: !Sub '${Objects.Arn}/metadata/*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: metadata/* } }
  SweepClustersRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:BatchGetItem, dynamodb:PutItem, dynamodb:DeleteItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !Sub '${Registry.Arn}/index/clusters'
              - Effect: Allow
                Action: [ecs:ListTasks, ecs:ListServices]
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: [ecs:DescribeTasks, ecs:StopTask]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: [ecs:UpdateService, ecs:DeleteService]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:service/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: servicediscovery:ListServices
                Resource: '*'
              - Effect: Allow
                Action:
                  - servicediscovery:ListInstances
                  - servicediscovery:DeregisterInstance
                  - servicediscovery:DeleteService
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: route53:ChangeResourceRecordSets
                Resource: !Sub 'arn:${AWS::Partition}:route53:::hostedzone/${Namespace.HostedZoneId}'
              - Effect: Allow
                Action: [route53:GetHealthCheck, route53:UpdateHealthCheck, route53:DeleteHealthCheck]
                Resource: !Sub 'arn:${AWS::Partition}:route53:::healthcheck/*'
              - Effect: Allow
                Action:
                  - elasticloadbalancing:DescribeRules
                  - elasticloadbalancing:DescribeTargetGroups
                  - elasticloadbalancing:DescribeTags
                Resource: '*'
              - Effect: Allow
                Action: [elasticloadbalancing:ModifyRule, elasticloadbalancing:DeleteRule]
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:listener-rule/app/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: elasticloadbalancing:DeleteTargetGroup
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:targetgroup/rk-*/*'
                # A group that is gone has no tags: it has to be told as not found, not as denied.
                Condition: { StringEqualsIfExists: { 'aws:ResourceTag/redkite:stage': '${sls:stage}' } }
              - Effect: Allow
                Action: states:DescribeExecution
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-create-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-sleep-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-wake-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-recover-quorum:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-delete-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-reshape-cluster:*'
              - Effect: Allow
                Action: lambda:InvokeFunction
                Resource: !GetAtt SettleExecutionLambdaFunction.Arn
  AssessClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:BatchGetItem, dynamodb:Query]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: [ecs:ListTasks, ecs:ListServices]
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: ecs:DescribeTasks
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: servicediscovery:ListServices
                Resource: '*'
              - Effect: Allow
                Action:
                  - elasticloadbalancing:DescribeRules
                  - elasticloadbalancing:DescribeTargetGroups
                  - elasticloadbalancing:DescribeTargetHealth
                Resource: '*'
              - Effect: Allow
                Action: states:DescribeExecution
                Resource:
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-create-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-sleep-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-wake-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-recover-quorum:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-delete-cluster:*'
                  - !Sub 'arn:${AWS::Partition}:states:${AWS::Region}:${AWS::AccountId}:execution:redkite-${sls:stage}-reshape-cluster:*'
  ArchiveMetadataRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: [dynamodb:PutItem, dynamodb:Query]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: [s3:GetObject, s3:PutObject, s3:DeleteObject]
                Resource: !Sub '${Objects.Arn}/metadata/*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: metadata/* } }
  PlanRecoveryRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: [s3:GetObject, s3:PutObject]
                Resource: !Sub '${Objects.Arn}/metadata/*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: [metadata/*, clusters/*] } }
  RestoreMetadataRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: [s3:GetObject, s3:PutObject]
                Resource: !Sub '${Objects.Arn}/metadata/*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringLikeIfExists: { s3:prefix: metadata/* } }
  BeginRecoveryRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem, dynamodb:DeleteItem]
                Resource: !GetAtt Registry.Arn
  StopClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: [ecs:DescribeTasks, ecs:StopTask, ecs:UpdateTaskProtection]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: [ecs:DescribeServices, ecs:UpdateService]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:service/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: elasticloadbalancing:ModifyRule
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:listener-rule/app/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: servicediscovery:ListInstances
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: servicediscovery:DeregisterInstance
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: route53:ChangeResourceRecordSets
                Resource: !Sub 'arn:${AWS::Partition}:route53:::hostedzone/${Namespace.HostedZoneId}'
              - Effect: Allow
                Action: [route53:GetHealthCheck, route53:UpdateHealthCheck, route53:DeleteHealthCheck]
                Resource: !Sub 'arn:${AWS::Partition}:route53:::healthcheck/*'
  SetIdlePolicyRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
  ShowCostRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: dynamodb:GetItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: dynamodb:Query
                Resource: !Sub '${Registry.Arn}/index/clusters'
              - Effect: Allow
                Action: s3:GetObject
                Resource: !Sub '${Objects.Arn}/settings/prices.json'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
                Condition: { StringEqualsIfExists: { s3:prefix: settings/prices.json } }
  ObserveActivityRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:Query]
                Resource: !GetAtt Registry.Arn
  ActOnClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: states:StartExecution
                Resource: [!Ref SleepClusterMachine, !Ref WakeClusterMachine]
  BeginSleepRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:Query, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
  DivertRequestsRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: elasticloadbalancing:ModifyRule
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:listener-rule/app/redkite-${sls:stage}/*'
  FlushClusterRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action:
                  [
                    ec2:CreateNetworkInterface,
                    ec2:DescribeNetworkInterfaces,
                    ec2:DescribeSubnets,
                    ec2:DeleteNetworkInterface,
                    ec2:AssignPrivateIpAddresses,
                    ec2:UnassignPrivateIpAddresses,
                  ]
                Resource: '*'
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
  StopComputeRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: [ecs:DescribeServices, ecs:UpdateService]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:service/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: [ecs:DescribeTasks, ecs:UpdateTaskProtection]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
  StopMembersRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: ecs:ListTasks
                Resource: '*'
                Condition: { ArnEquals: { ecs:cluster: !GetAtt EcsCluster.Arn } }
              - Effect: Allow
                Action: [ecs:DescribeTasks, ecs:StopTask]
                Resource: !Sub 'arn:${AWS::Partition}:ecs:${AWS::Region}:${AWS::AccountId}:task/redkite-${sls:stage}/*'
              - Effect: Allow
                Action: servicediscovery:ListInstances
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: servicediscovery:DeregisterInstance
                Resource: !Sub 'arn:${AWS::Partition}:servicediscovery:${AWS::Region}:${AWS::AccountId}:service/*'
              - Effect: Allow
                Action: route53:ChangeResourceRecordSets
                Resource: !Sub 'arn:${AWS::Partition}:route53:::hostedzone/${Namespace.HostedZoneId}'
              - Effect: Allow
                Action: [route53:GetHealthCheck, route53:UpdateHealthCheck, route53:DeleteHealthCheck]
                Resource: !Sub 'arn:${AWS::Partition}:route53:::healthcheck/*'
              - Effect: Allow
                Action: elasticloadbalancing:DescribeTargetHealth
                Resource: '*'
              - Effect: Allow
                Action: elasticloadbalancing:DeregisterTargets
                Resource: !Sub 'arn:${AWS::Partition}:elasticloadbalancing:${AWS::Region}:${AWS::AccountId}:targetgroup/rk-*/*'
                # A group that is gone has no tags: it has to be told as not found, not as denied.
                Condition: { StringEqualsIfExists: { 'aws:ResourceTag/redkite:stage': '${sls:stage}' } }
  BeginWakeRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:UpdateItem]
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: kafka:DescribeClusterV2
                Resource: !Ref Messages
              - Effect: Allow
                Action: kafka:GetBootstrapBrokers
                Resource: '*'
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
  AnnouncePhaseRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *functions
      Policies:
        - PolicyName: function
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - *logs
              - *traces
              - Effect: Allow
                Action: [dynamodb:DescribeStream, dynamodb:GetRecords, dynamodb:GetShardIterator]
                Resource: !GetAtt Registry.StreamArn
              - Effect: Allow
                Action: dynamodb:ListStreams
                Resource: '*'
              - Effect: Allow
                Action: dynamodb:UpdateItem
                Resource: !GetAtt Registry.Arn
              - Effect: Allow
                Action: events:PutEvents
                Resource: !Sub 'arn:${AWS::Partition}:events:${AWS::Region}:${AWS::AccountId}:event-bus/default'
                Condition: { StringEquals: { 'events:source': 'redkite.${sls:stage}' } }
              # By Lambda itself, on behalf of the function's role.
              - Effect: Allow
                Action: sqs:SendMessage
                Resource: !GetAtt LostPhaseEvents.Arn
