import type { z } from "zod";
import type { Tx } from "#core/engine/db/index.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import { AppError, createNotFoundError } from "#core/kernel/errors.ts";
import { newClusterId } from "#core/kernel/ids.ts";
import type { Proxies } from "#core/kernel/network/proxies.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { createChangeGuards } from "#core/kernel/operations/change-guards.ts";
import { completeEdit } from "#core/kernel/operations/edit-input.ts";
import { findCluster } from "#core/kernel/operations/find-by-id-or-name.ts";
import type { ManagedSettings } from "#core/kernel/settings/managed-settings.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { createClients } from "./clients.ts";
import { createConnectionTester } from "./connection-tester.ts";
import {
  type ClusterView,
  clusterInput,
  type editClusterInput,
  type newClusterInput,
  pickClusterSettings,
  pickMonitoringSettings,
} from "./contract.ts";
import { createCredentials } from "./credentials.ts";
import { createEnvironmentCluster } from "./environment-cluster.ts";
import {
  assertEnvConnectionUnchanged,
  assertRemovable,
  assertSecretsReenteredIfNewAddress,
  assertValidClusterInput,
} from "./input-checks.ts";
import { keepDistrustedAddresses } from "./servers/distrusted-addresses.ts";
import { hasServerOfRemovedCluster, type SnapshotServerReader } from "./servers/removed.ts";
import type { ClusterRow, ClusterStore } from "./store.ts";
import { parseClusterTextList, toClusterView } from "./view.ts";

type Input = z.output<typeof clusterInput>;
type NewCluster = z.output<typeof newClusterInput>;
export type ClusterService = ReturnType<typeof createClusterService>;

/** Manages clusters, their credentials, and a Consul client for each. */
export function createClusterService(deps: {
  store: ClusterStore;
  box: SecretBox;
  clock: Clock;
  targets: TargetPolicy;
  managed: ManagedSettings;
  /** The proxies of this process, for all clusters. */
  proxies: Proxies;
  /** With several instances: resolves while this one is certainly the active one. */
  whenActive?: () => Promise<void>;
  isRehearsal?: boolean;
}) {
  const { store, box, clock, targets, managed, proxies, whenActive, isRehearsal } = deps;
  const credentials = createCredentials(box, proxies);
  const { encrypt, decryptSecrets } = credentials;
  const readConnection = (clusterRow: ClusterRow) =>
    managed.applyRenewedCredentials(clusterRow.id, credentials.readConnection(clusterRow));
  const environment = createEnvironmentCluster({ store, clock, ...credentials });
  const clients = createClients({
    targets,
    managed,
    whenActive,
    isRehearsal,
    environment,
    readConnection,
    requireRow,
  });
  const tester = createConnectionTester({
    managed,
    targets,
    proxies,
    clock,
    environment,
    readConnection,
    requireRow,
  });
  // Running operations were planned for this connection. They must not continue in another cluster.
  const { addChangeGuard, assertChangeAllowed } = createChangeGuards();

  async function requireRow(id: string): Promise<ClusterRow> {
    const clusterRow = await store.find(id);
    if (clusterRow === null) throw createNotFoundError("cluster");
    return clusterRow;
  }

  function toViewWithRenewedFiles(clusterRow: ClusterRow): ClusterView {
    const stored = {
      caPem: clusterRow.caPem,
      clientCertPem: clusterRow.clientCertPem,
      token: clusterRow.sealedToken,
    };
    const { caPem, clientCertPem, token } = managed.applyRenewedCredentials(clusterRow.id, stored);
    const current = { ...toClusterView({ ...clusterRow, caPem, clientCertPem }), hasToken: token !== null };
    const filesProblem = managed.getRenewalProblem(clusterRow.id);
    return filesProblem === null ? current : { ...current, filesProblem };
  }

  function toCurrentView(clusterRow: ClusterRow): ClusterView {
    const renewed = environment.findRenewedConnection(clusterRow);
    const fixed = managed.getManagedReason(clusterRow.id);
    if (renewed === null) return { ...toViewWithRenewedFiles(clusterRow), fixed };
    const { caPem, clientCertPem } = renewed.read();
    return {
      ...toClusterView({ ...clusterRow, caPem, clientCertPem }),
      filesProblem: renewed.getProblem(),
      fixed,
    };
  }

  async function assertNameFree(name: string, except: string | null): Promise<void> {
    const other = await store.findByName(name);
    if (other !== null && other.id !== except) {
      throw new AppError("conflict", `A cluster named ${name} already exists.`, { field: "name" });
    }
  }

  /** The connection doesn't change, so its client and planned operations stay. */
  async function updateWithoutConnection(before: ClusterRow, input: Input, tx: Tx): Promise<ClusterView> {
    assertEnvConnectionUnchanged(toCurrentView(before), input);
    await assertNameFree(input.name, before.id);
    const changes = {
      name: input.name,
      ...pickMonitoringSettings(input, before),
      watchedJson: toWatchedFoldersJson(input, before),
    };
    await store.update(before.id, changes, tx);
    return toCurrentView({ ...before, ...changes });
  }

  const findRowByNameOrId = async (text: string) =>
    findCluster(await store.list(), await store.listFormerNames(), text);

  return {
    async list(): Promise<ClusterView[]> {
      return (await store.list()).map(toCurrentView);
    },

    async get(id: string): Promise<ClusterView> {
      return toCurrentView(await requireRow(id));
    },

    readNames: store.readNames,

    listFormerNames: store.listFormerNames,

    exists: async (id: string): Promise<boolean> => (await store.find(id)) !== null,

    async findByNameOrId(text: string): Promise<ClusterView | undefined> {
      const row = await findRowByNameOrId(text);
      return row && toCurrentView(row);
    },
    findIdByNameOrId: async (text: string): Promise<string | null> =>
      (await findRowByNameOrId(text))?.id ?? null,

    getClient: clients.getClient,

    /** Stops using these addresses, until the next call. */
    async setAside(cluster: ClusterView, addresses: readonly string[]): Promise<void> {
      const client = await clients.getClient(cluster.id);
      if ((await store.setAside(cluster, addresses)).count > 0) client.setAside(addresses);
    },

    addChangeGuard,

    /** Only to find out whether an edit has changed them. */
    readSecrets: async (id: string) => decryptSecrets(await requireRow(id)),

    /**
     * The removed cluster of its name that a new cluster continues: the one with its servers, or else the latest if the
     * user says so. It asks Consul, so call it before a transaction.
     */
    async findContinuedId(
      edit: NewCluster,
      readSnapshotServers: SnapshotServerReader,
    ): Promise<string | null> {
      const input = completeNewCluster(edit);
      const removedIds = edit.continuesHistory === false ? [] : await store.listRemovedClusterIds(input.name);
      const chosenId = (edit.continuesHistory ? removedIds[0] : null) ?? null;
      if (chosenId !== null && removedIds.length === 1) return chosenId;
      for (const id of removedIds)
        if (
          await tester.askUnsaved(input, (client) =>
            hasServerOfRemovedCluster(client, id, readSnapshotServers),
          )
        )
          return id;
      return chosenId;
    },

    async create(edit: NewCluster, tx: Tx, continuedId: string | null = null): Promise<ClusterView> {
      const input = completeNewCluster(edit);
      assertValidClusterInput(input, targets);
      await assertNameFree(input.name, null);
      const id = continuedId ?? newClusterId();
      const now = new Date(clock.nowMs());
      const created: ClusterRow = {
        id,
        source: "console",
        ...toColumns(input, null),
        ...encrypt(id, input),
        createdAt: now,
        updatedAt: now,
      };
      await store.create(created, tx);
      return toClusterView(created);
    },

    async update(
      id: string,
      edit: Omit<z.output<typeof editClusterInput>, "id">,
      tx: Tx,
    ): Promise<ClusterView> {
      const before = await requireRow(id);
      const { name, tlsServerName, tlsVerify, objectiveMinutes } = before;
      // A program that sends a new number expects it to apply.
      const rpoFollowsSchedule =
        before.objectiveFollows && (edit.objectiveMinutes ?? objectiveMinutes) === objectiveMinutes;
      const addresses = parseClusterTextList(before.addressesJson);
      const saved = {
        name,
        addresses,
        tlsServerName,
        tlsVerify,
        objectiveMinutes,
        objectiveFollows: rpoFollowsSchedule,
      };
      const input = completeEdit(clusterInput, saved, edit);
      managed.assertNotManaged(id);
      if (before.source === "environment") return updateWithoutConnection(before, input, tx);
      assertValidClusterInput(input, targets);
      await assertChangeAllowed(id);
      assertSecretsReenteredIfNewAddress(before, input);
      await assertNameFree(input.name, id);
      const secrets = encrypt(id, input);
      const changes = {
        ...toColumns(input, before),
        ...(input.token === undefined ? {} : { sealedToken: secrets.sealedToken }),
        ...(input.httpAuth === undefined ? {} : { sealedHttpAuth: secrets.sealedHttpAuth }),
        ...(input.clientKeyPem === undefined ? {} : { sealedClientKey: secrets.sealedClientKey }),
        updatedAt: new Date(clock.nowMs()),
      };
      await store.update(id, changes, tx);
      return toClusterView({ ...before, ...changes });
    },

    /** A running restore does this itself, so the caller has to make sure that no other one is running. */
    async replaceToken(id: string, token: string, tx: Tx): Promise<void> {
      const { sealedToken } = encrypt(id, { token, httpAuth: null });
      await store.update(id, { sealedToken, updatedAt: new Date(clock.nowMs()) }, tx);
    },

    async remove(id: string, tx: Tx): Promise<void> {
      assertRemovable(await requireRow(id));
      managed.assertNotManaged(id);
      await assertChangeAllowed(id);
      await store.removeAndKeepFormerName(id, tx);
      clients.evictAndCloseClient(id);
    },

    test: tester.test,
    testSaved: tester.testSaved,

    syncEnvironment: environment.syncClusterFromEnv,

    close: clients.close,
  };
}

const completeNewCluster = (edit: NewCluster): Input =>
  completeEdit(clusterInput, { objectiveFollows: edit.objectiveMinutes === undefined }, edit);

const toWatchedFoldersJson = ({ watchedFolders }: Input, before: ClusterRow | null): string =>
  watchedFolders === undefined ? (before?.watchedJson ?? "[]") : JSON.stringify([...new Set(watchedFolders)]);

/** The columns without secrets. A setting that the input leaves out keeps its value. */
function toColumns(input: Input, before: ClusterRow | null) {
  const aside = keepDistrustedAddresses(parseClusterTextList(before?.asideJson ?? "[]"), input.addresses);
  return {
    name: input.name,
    addressesJson: JSON.stringify(input.addresses),
    asideJson: aside.length === 0 ? null : JSON.stringify(aside),
    ...pickClusterSettings(input, before),
    watchedJson: toWatchedFoldersJson(input, before),
  };
}
