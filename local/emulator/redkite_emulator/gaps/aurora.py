"""RDS: an Aurora of a template that is a database.

AWS: the endpoint of AWS::RDS::DBCluster speaks MySQL. With ManageMasterUserPassword RDS keeps the first user in a secret
(MasterUserSecret.SecretArn) and rotates it; a reboot ends all connections and loses no commit.
MiniStack: a record, with an endpoint that does not resolve and without a secret.
Filled: the secret is made, and goes with the cluster. Where there is a local MariaDB (REDKITE_DATABASE names its container,
REDKITE_DATABASE_ADDRESS where it listens) that is the endpoint: it gets the user, each rotated password, and is started again by a
reboot. It never pauses, and parameter groups do not reach it.
"""

import json
import os

from ministack.core.responses import new_uuid
from ministack.services import rds, secretsmanager
from ministack.services.cloudformation import provisioners

from ..patching import expect, replaces

GAP = "aurora"
_CONTAINER = os.environ.get("REDKITE_DATABASE")
_ADDRESS = os.environ.get("REDKITE_DATABASE_ADDRESS")
_HANDLERS = (expect(GAP, provisioners, "_RESOURCE_HANDLERS")["AWS::RDS::DBCluster"],)
_new_password = expect(GAP, rds, "_generate_master_user_password", ())
_engine = expect(GAP, rds, "_get_docker", ())
_listens = expect(GAP, rds, "_wait_for_port", ("host", "port", "timeout"))


def _quoted(text):
    return "'" + text.replace("\\", "\\\\").replace("'", "''") + "'"


def _put_user(cluster):
    """May do everything, as the first user of an Aurora: replicas of the metastore make their databases themselves."""
    if not _CONTAINER:
        return
    user = f"{_quoted(cluster['MasterUsername'])}@'%'"
    statement = f"GRANT ALL ON *.* TO {user} IDENTIFIED BY {_quoted(cluster['_MasterUserPassword'])}"
    # A password among the arguments could be read by everybody on this machine.
    command = ["sh", "-c", 'printf %s "$STATEMENT" | mariadb --socket=/run/mysqld/mysqld.sock']
    status, _ = _engine().containers.get(_CONTAINER).exec_run(command, environment={"STATEMENT": statement})
    if status != 0:
        raise ValueError(f"The local database did not take the user {cluster['MasterUsername']}: status {status}.")


@replaces(GAP, provisioners, "_rds_db_cluster_attrs", ("cluster",))
def attributes(original, cluster):
    secret = cluster.get("MasterUserSecret")
    return {**original(cluster), **({"MasterUserSecret.SecretArn": secret["SecretArn"]} if secret else {})}


@replaces(GAP, provisioners, "_rds_db_cluster_create", ("logical_id", "props", "stack_name"), _HANDLERS)
def create(original, logical_id, props, stack_name):
    name, _ = original(logical_id, props, stack_name)
    cluster = rds._clusters[name]
    if str(props.get("ManageMasterUserPassword")).lower() == "true":
        cluster["_MasterUserPassword"] = _new_password()
        login = json.dumps({"username": cluster["MasterUsername"], "password": cluster["_MasterUserPassword"]})
        arn = secretsmanager.create_secret_in_process(f"rds!cluster-{new_uuid()}", login)
        cluster["MasterUserSecret"] = {"SecretArn": arn, "SecretStatus": "active", "KmsKeyId": ""}
    if _CONTAINER:
        cluster["Endpoint"] = cluster["ReaderEndpoint"] = _ADDRESS
    _put_user(cluster)
    return name, attributes(cluster)


@replaces(GAP, provisioners, "_rds_db_cluster_delete", ("physical_id", "props"), _HANDLERS)
def delete(original, physical_id, props):
    secret = (rds._clusters.get(physical_id) or {}).get("MasterUserSecret")
    if secret:
        secretsmanager.delete_secret_in_process(secret["SecretArn"])
    original(physical_id, props)


@replaces(GAP, rds, "_apply_cluster_master_password_change", ("cluster", "new_pass"))
def change_password(original, cluster, new_pass):
    original(cluster, new_pass)
    _put_user(cluster)


@replaces(GAP, rds, "_finish_instance_reboot", ("instance", "cluster"))
def reboot(original, instance, cluster):
    if _CONTAINER and cluster:
        _engine().containers.get(_CONTAINER).restart()
        _listens(_ADDRESS, cluster["Port"])
    original(instance, cluster)
