import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { mayKeepOnlyOneAuthMethod } from "#core/engine/archive/loadable/index.ts";
import {
  type AuthMethod,
  type AuthRoute,
  authMethod,
  authMethodName,
  createAuthMethodOrThrow,
  createAuthMethodWriteRoute,
  createUnknownAgentWarning,
  describeWriteNotArrived,
  listAuthMethods,
  readAuthMethod,
} from "#core/engine/consul/index.ts";
import { parseConsulVersion } from "#core/kernel/consul/consul-version.ts";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import { createConflictError, toAppError } from "#core/kernel/errors.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import type { AuthMethodsCheck, SavedAuthMethods, WrittenAuthMethods } from "../contract.ts";
import { otherConsulText, wereClusterAddressesReplaced } from "../other-consul.ts";
import { readReportedVersion } from "../preflight/servers-version.ts";
import { createRepairClient } from "../same-servers.ts";
import type { RestoreRecord, RestoreStore } from "../store.ts";

const storedNames = defineStoredJson("the saved auth methods", authMethodName.array());
const storedMethods = defineStoredJson("the saved auth methods", authMethod.array());

const toEncryptionContext = encryptedColumns.Restore.sealedAuthMethods;

async function findAuthMethodRecreationWarning(route: AuthRoute, datacenter: string): Promise<string | null> {
  const destination = await route.findAuthWriteAgent();
  if (destination.state === "safe") return null;
  if (destination.state === "wrong")
    return `Snapkeep can't recreate auth methods, because ${destination.reason}.`;
  const { detail, todo } = createUnknownAgentWarning(datacenter);
  return `${detail} ${todo}`;
}

/** Saves auth methods that a safety snapshot may lack, and writes them back on request. */
export function createAuthMethodBackupService(deps: {
  store: RestoreStore;
  snapshots: SnapshotService;
  clusters: ClusterService;
  health: HealthMonitor;
  box: SecretBox;
  clock: Clock;
}) {
  const { store, snapshots, clusters, box, clock } = deps;

  async function mayLoseAuthMethods(
    { clusterId, datacenter, snapshotId }: RestoreRecord,
    token: string | undefined,
  ): Promise<boolean> {
    const client = await clusters.getClient(clusterId ?? "");
    const { version } = await readReportedVersion({ client, datacenter, token });
    const { consulVersion } = await snapshots.get(snapshotId);
    return [version, consulVersion].some((text) => mayKeepOnlyOneAuthMethod(parseConsulVersion(text)));
  }

  /** The methods that were saved with the restored snapshot, or otherwise those from before this restore. */
  async function findRestoreWithMethods(row: RestoreRecord): Promise<RestoreRecord | null> {
    const ownerOfSnapshot = await store.findBySafetySnapshot(row.snapshotId);
    return [ownerOfSnapshot, row].find((restore) => restore?.authMethodsJson != null) ?? null;
  }

  async function findRecreateObstacle(row: RestoreRecord): Promise<string | null> {
    if (row.firstByteSentAt === null) return "Nothing was sent to Consul, so the auth methods still exist.";
    if (row.clusterId === null) return "The cluster was removed from Snapkeep.";
    if (await wereClusterAddressesReplaced(clusters, row)) return `${otherConsulText}.`;
    return (await store.countBusyRestores(row.clusterId, row.datacenter)) > 0
      ? "A restore is running. Wait until it finishes."
      : null;
  }

  return {
    /**
     * Called right before a restore. Saves all methods, because the safety snapshot may lack others than the restored
     * one.
     * @returns their names. @throws AppError if they can't be read, because a rollback would be incomplete.
     */
    async saveLiveAuthMethodsIfAtRisk(row: RestoreRecord, token: string | undefined): Promise<string[]> {
      if (!(await mayLoseAuthMethods(row, token))) return [];
      const client = await clusters.getClient(row.clusterId ?? "");
      const where = { datacenter: row.datacenter, token };
      const names = await listAuthMethods(client, where);
      if (names.length === 0) return [];
      const methods = await Promise.all(names.map(({ name }) => readAuthMethod(client, where, name)));
      await store.update(row.id, {
        authMethodsJson: JSON.stringify(names),
        sealedAuthMethods: box.encrypt(JSON.stringify(methods), toEncryptionContext(row.id)),
      });
      return names.map(({ name }) => name);
    },

    /** For the page of a restore. null: none were saved. */
    async readSaved(row: RestoreRecord): Promise<SavedAuthMethods | null> {
      const sourceRestore = await findRestoreWithMethods(row);
      if (sourceRestore === null) return null;
      return {
        methods: storedNames.readOr(sourceRestore.authMethodsJson, []),
        writtenBackAt: row.authMethodsBackAt?.toISOString() ?? null,
        whyNot: await findRecreateObstacle(row),
      };
    },

    /** Separate from `readSaved`, because it asks Consul, and the page of a restore must open without it. */
    async checkAuthMethodWriteRoute({ clusterId, datacenter }: RestoreRecord): Promise<AuthMethodsCheck> {
      const route = createAuthMethodWriteRoute(await clusters.getClient(clusterId ?? ""), {
        datacenter,
        token: undefined,
      });
      return { warning: await findAuthMethodRecreationWarning(route, datacenter) };
    },

    /**
     * Creates the missing methods. Existing ones stay unchanged, whether created by Snapkeep or a user.
     * @throws AppError `conflict` with the created ones if Consul refused one.
     */
    async recreateMissingAuthMethods(
      row: RestoreRecord,
      token: string | undefined,
    ): Promise<WrittenAuthMethods> {
      const sourceRestore = await findRestoreWithMethods(row);
      const encrypted = sourceRestore && (await store.readEncryptedAuthMethods(sourceRestore.id));
      if (sourceRestore === null || encrypted === null)
        throw createConflictError("No auth methods were saved with this restore.");
      const problem = await findRecreateObstacle(row);
      if (problem !== null) throw createConflictError(problem);
      const client = await createRepairClient(deps, row, token);
      const methods = storedMethods.read(box.decrypt(encrypted, toEncryptionContext(sourceRestore.id)));
      const where = { datacenter: row.datacenter, token };
      const readNames = async () => new Set((await listAuthMethods(client, where)).map(({ name }) => name));
      const existing = await readNames();
      const missing = methods.filter(({ Name }) => !existing.has(Name));
      const route = createAuthMethodWriteRoute(client, where);
      const warning =
        missing.length === 0 ? null : await findAuthMethodRecreationWarning(route, row.datacenter);
      if (warning !== null && (await route.findAuthWriteAgent()).state === "wrong")
        throw createConflictError(warning);
      const written: string[] = [];
      const refused: string[] = [];
      const write = (method: AuthMethod) =>
        createAuthMethodOrThrow(route, method).then(
          () => written.push(method.Name),
          (error: unknown) => refused.push(`${method.Name} (${toAppError(error).userMessage})`),
        );
      for (const method of missing) {
        await write(method);
        // Each further write could replace another method in the agent's own datacenter.
        if (warning !== null && written.includes(method.Name) && !(await readNames()).has(method.Name))
          throw createConflictError(
            `Could not recreate ${method.Name}. ${describeWriteNotArrived(row.datacenter)}`,
          );
      }
      if (refused.length > 0)
        throw createConflictError(
          `Could not recreate: ${refused.join("; ")}. ${written.length === 0 ? "" : `Recreated: ${written.join(", ")}.`}`.trim(),
        );
      await store.update(row.id, { authMethodsBackAt: new Date(clock.nowMs()) });
      const existingNames = methods.map(({ Name }) => Name).filter((name) => existing.has(name));
      return { written, there: existingNames, ...(warning !== null && { warning }) };
    },
  };
}
