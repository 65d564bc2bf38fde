# ECS on Fargate: where etcd members and Milvus roles run, and the roles their tasks have.
Resources:
  EcsCluster:
    Type: AWS::ECS::Cluster
    Properties:
      ClusterName: redkite-${sls:stage}
      # Without a strategy of its own a service takes neither: FARGATE_SPOT only where `spotRoles` names it.
      CapacityProviders: [FARGATE, FARGATE_SPOT]
  TaskExecutionRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: &tasksAssume
        Version: '2012-10-17'
        Statement: [{ Effect: Allow, Principal: { Service: ecs-tasks.amazonaws.com }, Action: sts:AssumeRole }]
      Policies:
        - PolicyName: start-tasks
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              - Effect: Allow
                Action: [logs:CreateLogStream, logs:PutLogEvents]
                Resource:
                  - !GetAtt MetadataLogGroup.Arn
                  - !GetAtt RootcoordLogGroup.Arn
                  - !GetAtt DatacoordLogGroup.Arn
                  - !GetAtt QuerycoordLogGroup.Arn
                  - !GetAtt QuerynodeLogGroup.Arn
                  - !GetAtt DatanodeLogGroup.Arn
                  - !GetAtt IndexnodeLogGroup.Arn
                  - !GetAtt ProxyLogGroup.Arn
              - Effect: Allow
                Action: secretsmanager:GetSecretValue
                # Of both Kafka users: ECS may replace a task that was started before `messagesUser` named the other one.
                Resource: [!GetAtt MessagesSecret.Id, !GetAtt SecondMessagesSecret.Id]
              - { Effect: Allow, Action: kms:Decrypt, Resource: !GetAtt MessagesKey.Arn }
  MilvusTaskRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *tasksAssume
      Policies:
        - PolicyName: objects
          PolicyDocument:
            Version: '2012-10-17'
            Statement:
              # Milvus makes sure of its bucket when it starts.
              - Effect: Allow
                Action: s3:ListBucket
                Resource: !GetAtt Objects.Arn
              - Effect: Allow
                Action: [s3:GetObject, s3:PutObject, s3:DeleteObject, s3:AbortMultipartUpload]
                Resource: !Sub '${Objects.Arn}/clusters/*'
  # May do nothing, unless there is a database for metadata (metadata/login.yml).
  MetastoreTaskRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: *tasksAssume
