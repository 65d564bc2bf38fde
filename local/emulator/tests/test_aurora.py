"""Gap aurora, without a database; with one it is tests/e2e/aurora.test.ts."""

import json

import pytest

OUTPUTS = {"Name": {"Ref": "Database"}, "Secret": {"Fn::GetAtt": ["Database", "MasterUserSecret.SecretArn"]}}


def database(**more):
    properties = {"Engine": "aurora-mysql", "MasterUsername": "first", "ManageMasterUserPassword": True, **more}
    return {"Database": {"Type": "AWS::RDS::DBCluster", "DeletionPolicy": "Delete", "Properties": properties}}


def test_the_secret_that_rds_keeps_is_rotated_outlives_an_update_and_goes_with_the_cluster(aws):
    secrets = aws.client("secretsmanager")
    stack, made = aws.deploy(database(), outputs=OUTPUTS)

    def login():
        return json.loads(secrets.get_secret_value(SecretId=made["Secret"])["SecretString"])

    first = login()
    assert first["username"] == "first"
    aws.client("rds").modify_db_cluster(
        DBClusterIdentifier=made["Name"], RotateMasterUserPassword=True, ApplyImmediately=True
    )
    assert login()["password"] != first["password"]
    assert aws.deploy(database(BackupRetentionPeriod=2), stack, OUTPUTS)[1] == made
    aws.remove(stack)
    with pytest.raises(secrets.exceptions.ResourceNotFoundException):
        login()
