# Saved queries of Logs Insights, by the ids of events (functions/common/lambda/events.ts), which stay when messages are reworded.
# A query costs what it reads; a saved one that nobody runs costs nothing.
Resources:
  PhaseChangesQuery:
    Type: AWS::Logs::QueryDefinition
    Properties:
      Name: redkite-${sls:stage}/phase changes
      LogGroupNames: [!Ref FunctionLogGroup]
      QueryString: |
        filter event = "phase.announced"
        | fields @timestamp, cluster, previousPhase, phase, operation, failure.error, failure.message, turnedRound.reason
        | sort @timestamp desc
        | limit 200
  WakesQuery:
    Type: AWS::Logs::QueryDefinition
    Properties:
      Name: redkite-${sls:stage}/why clusters woke and fell asleep
      LogGroupNames: [!Ref FunctionLogGroup]
      QueryString: |
        filter event in ["wake.asked", "wake.not-started", "cluster.idle", "request.started", "request.not-started"]
        | fields @timestamp, event, cluster, message, execution, reason
        | sort @timestamp desc
        | limit 200
  HeldRequestsQuery:
    Type: AWS::Logs::QueryDefinition
    Properties:
      Name: redkite-${sls:stage}/requests held for sleeping clusters
      LogGroupNames: [!Ref FunctionLogGroup]
      QueryString: |
        filter event in ["request.held", "request.ignored"]
        | stats count(*) as requests, max(heldMs) as longestMs, pct(heldMs, 50) as medianMs by cluster, kind, action, status
        | sort requests desc
  TroubleQuery:
    Type: AWS::Logs::QueryDefinition
    Properties:
      Name: redkite-${sls:stage}/what is wrong with quorums and archives
      LogGroupNames: [!Ref FunctionLogGroup]
      QueryString: |
        filter event in ["quorum.troubled", "quorum.not-watched", "changes.not-shipped", "archive.not-taken", "archive.not-removed", "activity.not-looked-at", "activity.unseen", "replacement.finished"]
        | fields @timestamp, event, cluster, message, reason, action, would
        | sort @timestamp desc
        | limit 200
  SettledQuery:
    Type: AWS::Logs::QueryDefinition
    Properties:
      Name: redkite-${sls:stage}/what became of executions that failed
      LogGroupNames: [!Ref FunctionLogGroup]
      QueryString: |
        filter event in ["execution.settled", "phase.changed"]
        | fields @timestamp, event, message, execution, action, cluster, phase
        | sort @timestamp desc
        | limit 200
  SweepQuery:
    Type: AWS::Logs::QueryDefinition
    Properties:
      Name: redkite-${sls:stage}/what was left behind
      LogGroupNames: [!Ref FunctionLogGroup]
      QueryString: |
        filter event in ["sweep.repaired", "sweep.reported", "sweep.not-repaired"]
        | fields @timestamp, event, cluster, message, action, reason
        | sort @timestamp desc
        | limit 200
  FailedStepsQuery:
    Type: AWS::Logs::QueryDefinition
    Properties:
      Name: redkite-${sls:stage}/errors of functions
      LogGroupNames: [!Ref FunctionLogGroup]
      QueryString: |
        filter level in ["ERROR", "CRITICAL"] or @message like /Task timed out|Runtime exited|out of memory/
        | fields @timestamp, function_name, event, cluster, message, error.name, error.message, @message
        | sort @timestamp desc
        | limit 200
  SlowestFunctionsQuery:
    Type: AWS::Logs::QueryDefinition
    Properties:
      Name: redkite-${sls:stage}/slow and cold functions
      LogGroupNames: [!Ref FunctionLogGroup]
      QueryString: |
        filter @type = "REPORT"
        | parse @logStream /redkite-${sls:stage}-(?<function>\w+)/
        | stats count(*) as calls, max(@duration) as longestMs, sum(@initDuration > 0) as coldStarts, max(@initDuration) as longestInitMs by function
        | sort longestMs desc
  SlowSearchesQuery:
    Type: AWS::Logs::QueryDefinition
    Properties:
      Name: redkite-${sls:stage}/minutes with slow searches
      # Milvus tells of single ones below the level that it logs at.
      LogGroupNames: [!Ref FunctionLogGroup]
      QueryString: |
        filter SlowSearches > 0
        | fields @timestamp, Cluster, SlowSearches, SearchMilliseconds, Requests, RequestsFailed
        | sort @timestamp desc
        | limit 200
  FailedLoadsQuery:
    Type: AWS::Logs::QueryDefinition
    Properties:
      Name: redkite-${sls:stage}/collections and segments that did not load
      LogGroupNames: [!Ref QuerycoordLogGroup, !Ref QuerynodeLogGroup]
      QueryString: |
        filter @message like /failed to load (collection|partitions|segment)|load segment failed|no sufficient resource to load/
        | parse @logStream "*/*/*" as cluster, role, task
        | fields @timestamp, cluster, role, @message
        | sort @timestamp desc
        | limit 200
