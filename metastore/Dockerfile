# The metastore for AWS, out of dist/metastore (`npm run build:metastore`). Started as in local mode: local/images/metastore says why so.
FROM node:24-slim
COPY metastore.mjs /opt/metastore/
USER node
EXPOSE 2379
CMD ["node", "--max-old-space-size=96", "--max-semi-space-size=16", "--min-semi-space-size=16", "--no-allocation-site-pretenuring", "--single-threaded-gc", "/opt/metastore/metastore.mjs", "--listen", "0.0.0.0:2379"]
