import { isIPv6 } from "node:net";
import path from "node:path";
import type { Database } from "#core/engine/db/index.ts";
import { createLossStore } from "#core/inspect/changes/index.ts";
import { createSecretFileReader, type Env } from "#core/kernel/env.ts";
import { nullIfNotFound } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { readNonConsulProxies, readProxies } from "#core/kernel/network/proxies.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { resolveArchivesFolder } from "#core/kernel/settings/archives-folder.ts";
import { toReachableAddress } from "#core/kernel/settings/command-access.ts";
import { createManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { postJson } from "#core/monitoring/channels/index.ts";
import { createEvidenceStore } from "#core/monitoring/evidence/index.ts";
import { createProtectionStore } from "#core/monitoring/protection/index.ts";
import { createAccessService, readOidcSettings } from "#core/platform/access/index.ts";
import { createAuditService, createSystemSubject } from "#core/platform/audit/index.ts";
import {
  createClusterService,
  createClusterStore,
  createSavedDatacenters,
} from "#core/platform/clusters/index.ts";
import { createDeclaredTokens, createTokenService, createTokenStore } from "#core/platform/tokens/index.ts";
import {
  assertKeyringIsCurrent,
  chainKeysOf,
  deriveFingerprintKey,
  type Keyring,
} from "../keyring/keyring.ts";
import { createAuditReceivers } from "./audit-receivers.ts";

type PlatformServicesDeps = {
  env: Env;
  db: Database;
  box: Keyring;
  clock: Clock;
  log: Logger;
  dataFolder: string;
  /** The version of Snapkeep. */
  version: string;
  whenActive?: () => Promise<void>;
};

/** The services that only need the database, for the server and the command line. */
export function createPlatformServices({
  env,
  db,
  box,
  clock,
  log,
  dataFolder,
  version,
  whenActive,
}: PlatformServicesDeps) {
  const targets = createTargetPolicy(env.SNAPKEEP_PRIVATE_TARGETS, readNonConsulProxies(env));
  const baseUrl = env.SNAPKEEP_BASE_URL ?? toReachableAddress(formatOwnAddress(env));
  const chainKeys = chainKeysOf(box);
  const anchorUrl = createSecretFileReader(env, "SNAPKEEP_AUDIT_ANCHOR_URL");
  const audit = createAuditService({
    db,
    clock,
    log,
    ...chainKeys,
    assertKey: () => assertKeyringIsCurrent(db, box),
    folder: path.join(dataFolder, "audit"),
    anchors: {
      file: env.SNAPKEEP_AUDIT_ANCHOR_FILE ?? null,
      url: env.SNAPKEEP_AUDIT_ANCHOR_URL ?? null,
      everyMs: env.SNAPKEEP_AUDIT_ANCHOR_MINUTES * 60_000,
      post: (url, anchor) => postJson(anchorUrl() ?? url, anchor, targets),
    },
    receivers: createAuditReceivers(env, targets),
  });
  const managed = createManagedSettings();
  const clusters = createClusterService({
    managed,
    store: createClusterStore(db),
    box,
    clock,
    targets,
    proxies: readProxies(env),
    whenActive,
    isRehearsal: env.isRehearsal,
  });
  const access = createAccessService({
    db,
    clock,
    box,
    baseUrl,
    isDemo: env.SNAPKEEP_DEMO !== undefined,
    proxies: targets.proxies,
    oidc: readOidcSettings(env),
    readClientSecret: createSecretFileReader(env, "SNAPKEEP_OIDC_CLIENT_SECRET"),
    localSignIn: env.SNAPKEEP_LOCAL_SIGN_IN,
    findCluster: clusters.findIdByNameOrId,
    findClusterName: async (id) => (await clusters.get(id).catch(nullIfNotFound))?.name ?? null,
    noteGroupRoles: ({ byName, userId, name, from, before, after }, tx) => {
      const target = { id: userId, label: name };
      const subject = createSystemSubject({ action: "person.grants", by: byName, target });
      return audit.write({ ...subject, changes: { before, after } }, "ok", from, tx);
    },
  });
  const tokenStore = createTokenStore(db);
  const tokens = createTokenService({ store: tokenStore, clock, readUserGrants: access.readUserGrants });
  const declaredTokens = createDeclaredTokens({ store: tokenStore, audit, clock });
  const evidence = {
    store: createEvidenceStore(db),
    clusters,
    datacenters: createSavedDatacenters(db).read,
    access,
    tokens,
    listNotNeededSafeguards: createProtectionStore(db).listNotNeededSafeguards,
    listLosses: createLossStore(db).listForReports,
    listChainBreaks: audit.listChainBreaks,
    readInstallTime: audit.readFirstEntryTime,
    verify: audit.verify,
    version,
    clock,
  };
  return {
    isRehearsal: env.isRehearsal,
    managed,
    targets,
    baseUrl,
    chainKeys,
    /** The key for the fingerprints of secrets in the index of an archive's contents. */
    fingerprintKey: deriveFingerprintKey(box),
    archivesFolder: resolveArchivesFolder(env),
    audit,
    clusters,
    access,
    tokens,
    declaredTokens,
    evidence,
  };
}

/** The server's own address, used if none is configured. */
export function formatOwnAddress({ SNAPKEEP_HOST: host, SNAPKEEP_PORT: port }: Env): string {
  return `http://${isIPv6(host) ? `[${host}]` : host}:${port}`;
}
