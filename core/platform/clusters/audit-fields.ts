import { hash } from "node:crypto";
import type { ClusterView } from "./contract.ts";
import { clusterDefaults } from "./names.ts";

/** The fields of a cluster that the audit log shows. */
export const clusterAuditFields = [
  "name",
  "addresses",
  "hasToken",
  "hasHttpAuth",
  "hasClientKey",
  ...Object.keys(clusterDefaults),
  "watchedFolders",
];

const formatPemChecksum = (pem: string): string =>
  pem === "" ? "" : `SHA-256 ${hash("sha256", pem).slice(0, 16)}`;

/** A cluster for the audit log. A certificate can have 64 KB, so its checksum stands for it. */
export const toAuditedCluster = (cluster: ClusterView, secrets: Record<string, unknown> = {}) => ({
  ...cluster,
  caPem: formatPemChecksum(cluster.caPem),
  clientCertPem: formatPemChecksum(cluster.clientCertPem),
  secrets,
});
