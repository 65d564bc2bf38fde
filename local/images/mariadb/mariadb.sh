#!/bin/sh
# Runs MariaDB as PID 1, with its data in /var/lib/mysql. Nobody gets in from outside until the emulator has made the user of its Aurora.
set -eu
data=/var/lib/mysql
mkdir -p "$data" /run/mysqld
if [ ! -d "$data/mysql" ]; then
  # Its reasons, when it fails, are on stdout.
  mariadb-install-db --no-defaults --user=root --datadir="$data" --skip-test-db --auth-root-authentication-method=normal
fi
# No commit waits for the disk: what is committed outlives the process, and its data goes with the container.
exec mariadbd --no-defaults --user=root --datadir="$data" --bind-address=0.0.0.0 --port=3306 \
  --socket=/run/mysqld/mysqld.sock --skip-name-resolve --max-allowed-packet=64M --innodb-flush-log-at-trx-commit=2
