# Where functions and tasks write. Names as functions/common/cluster/names.ts has them; a task's stream is `<cluster>/<role or member>/<container>/<task>`.
Resources:
  # Of all functions (function-log.cjs): a line names its own, as `function_name`, and so does the name of its stream.
  FunctionLogGroup:
    Type: AWS::Logs::LogGroup
    Properties: { LogGroupName: '/redkite/${sls:stage}/functions', RetentionInDays: '${param:logDays}' }
  # Members of etcd, and replicas of the metastore.
  MetadataLogGroup:
    Type: AWS::Logs::LogGroup
    Properties: { LogGroupName: '/redkite/${sls:stage}/tasks/metadata', RetentionInDays: '${param:logDays}' }
  RootcoordLogGroup:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /redkite/${sls:stage}/tasks/rootcoord
      RetentionInDays: '${param:logDays}'
      # Each Milvus role writes the password of Kafka into its log when it starts ("init kafka Config"), whatever its level is. Who reads the
      # log sees it masked; AWS asks for both statements, about the same data.
      DataProtectionPolicy: &masked
        Name: redkite-${sls:stage}-tasks
        Version: '2021-06-01'
        Configuration:
          # A colon is not allowed there.
          CustomDataIdentifier: [{ Name: KafkaPassword, Regex: 'sasl\.password.[^ ]+' }]
        Statement:
          - Sid: find
            DataIdentifier: [KafkaPassword]
            Operation: { Audit: { FindingsDestination: {} } }
          - Sid: mask
            DataIdentifier: [KafkaPassword]
            Operation: { Deidentify: { MaskConfig: {} } }
  DatacoordLogGroup:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /redkite/${sls:stage}/tasks/datacoord
      RetentionInDays: '${param:logDays}'
      DataProtectionPolicy: *masked
  QuerycoordLogGroup:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /redkite/${sls:stage}/tasks/querycoord
      RetentionInDays: '${param:logDays}'
      DataProtectionPolicy: *masked
  QuerynodeLogGroup:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /redkite/${sls:stage}/tasks/querynode
      RetentionInDays: '${param:logDays}'
      DataProtectionPolicy: *masked
  DatanodeLogGroup:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /redkite/${sls:stage}/tasks/datanode
      RetentionInDays: '${param:logDays}'
      DataProtectionPolicy: *masked
  IndexnodeLogGroup:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /redkite/${sls:stage}/tasks/indexnode
      RetentionInDays: '${param:logDays}'
      DataProtectionPolicy: *masked
  ProxyLogGroup:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /redkite/${sls:stage}/tasks/proxy
      RetentionInDays: '${param:logDays}'
      DataProtectionPolicy: *masked
