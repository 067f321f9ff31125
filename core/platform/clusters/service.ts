import type { z } from "zod";
import type { Tx } from "#core/engine/db/index.ts";
import { createChangeGuards } from "#core/kernel/change-guards.ts";
import type { Clock } from "#core/kernel/clock.ts";
import { AppError, createNotFoundError } from "#core/kernel/errors.ts";
import { newClusterId } from "#core/kernel/ids.ts";
import type { Managed } from "#core/kernel/managed-settings.ts";
import type { Proxies } from "#core/kernel/proxies.ts";
import type { SecretBox } from "#core/kernel/secret-box.ts";
import type { TargetPolicy } from "#core/kernel/target-policy.ts";
import { createClients } from "./clients.ts";
import type { ClusterView, clusterInput } from "./contract.ts";
import { createCredentials } from "./credentials.ts";
import { createEnvironmentCluster } from "./environment-cluster.ts";
import { createExaminer } from "./examiner.ts";
import { assertConnectionKept, assertRemovable, assertSecretsStayHome, checkInput } from "./input-checks.ts";
import { monitoringOf, settingsOf } from "./names.ts";
import { asideAfterSaving } from "./servers/aside.ts";
import type { ClusterRow, ClusterStore } from "./store.ts";
import { parseTexts, toView } from "./view.ts";

type Input = z.output<typeof clusterInput>;
export type ClusterService = ReturnType<typeof createClusterService>;

/** Manages clusters, their credentials, and a Consul client for each. */
export function createClusterService(deps: {
  store: ClusterStore;
  box: SecretBox;
  clock: Clock;
  targets: TargetPolicy;
  managed: Managed;
  /** The proxies of this process, for all clusters. */
  proxies: Proxies;
  /** With several instances: resolves while this one is certainly the active one. */
  whenActive?: (() => Promise<void>) | undefined;
  isRehearsal?: boolean;
}) {
  const { store, box, clock, targets, managed, proxies } = deps;
  const credentials = createCredentials(box, proxies);
  const { encrypt, secretsOf } = credentials;
  const connectionOf = (found: ClusterRow) => managed.withRenewed(found.id, credentials.connectionOf(found));
  const environment = createEnvironmentCluster({ store, clock, ...credentials });
  const clients = createClients({ ...deps, environment, connectionOf, row });
  // Running operations were planned for this connection. They must not continue in another cluster.
  const { addChangeGuard, assertFree } = createChangeGuards();

  async function row(id: string): Promise<ClusterRow> {
    const found = await store.find(id);
    if (found === null) throw createNotFoundError("cluster");
    return found;
  }

  function viewWithFiles(found: ClusterRow): ClusterView {
    const stored = { caPem: found.caPem, clientCertPem: found.clientCertPem, token: found.sealedToken };
    const { caPem, clientCertPem, token } = managed.withRenewed(found.id, stored);
    const current = { ...toView({ ...found, caPem, clientCertPem }), hasToken: token !== null };
    const filesProblem = managed.filesProblem(found.id);
    return filesProblem === null ? current : { ...current, filesProblem };
  }

  function view(found: ClusterRow): ClusterView {
    const renewed = environment.renewed(found);
    const fixed = managed.why(found.id);
    if (renewed === null) return { ...viewWithFiles(found), fixed };
    const { caPem, clientCertPem } = renewed.read();
    return { ...toView({ ...found, caPem, clientCertPem }), filesProblem: renewed.problem(), fixed };
  }

  async function assertNameFree(name: string, except: string | null): Promise<void> {
    const other = await store.findByName(name);
    if (other !== null && other.id !== except) {
      throw new AppError({
        code: "conflict",
        field: "name",
        userMessage: `A cluster named ${name} already exists.`,
      });
    }
  }

  /** The connection doesn't change, so its client and planned operations stay. */
  async function updateBesideConnection(before: ClusterRow, input: Input, tx: Tx): Promise<ClusterView> {
    assertConnectionKept(view(before), input);
    await assertNameFree(input.name, before.id);
    const changes = {
      name: input.name,
      ...monitoringOf(input, before),
      watchedJson: watchedJsonOf(input, before),
    };
    await store.update(before.id, changes, tx);
    return view({ ...before, ...changes });
  }

  return {
    async list(): Promise<ClusterView[]> {
      return (await store.list()).map(view);
    },

    async get(id: string): Promise<ClusterView> {
      return view(await row(id));
    },

    names: store.names,

    formerNames: store.formerNames,

    exists: async (id: string): Promise<boolean> => (await store.find(id)) !== null,

    /** Finds a cluster by its ID, current name or former name, or returns null. */
    async addressed(text: string): Promise<string | null> {
      const found = (await store.find(text)) ?? (await store.findByName(text));
      return found?.id ?? (await store.renamedFrom(text));
    },

    client: clients.client,

    /** Stops using these addresses, until the next call. */
    async setAside(cluster: ClusterView, addresses: readonly string[]): Promise<void> {
      const client = await clients.client(cluster.id);
      if ((await store.setAside(cluster, addresses)).count > 0) client.setAside(addresses);
    },

    addChangeGuard,

    /** Only to find out whether an edit has changed them. */
    secretsOf: async (id: string) => secretsOf(await row(id)),

    async create(input: Input, tx: Tx): Promise<ClusterView> {
      checkInput(input, targets);
      await assertNameFree(input.name, null);
      const id = (await store.formerId(input.name)) ?? newClusterId();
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
      return toView(created);
    },

    async update(id: string, given: Input, tx: Tx): Promise<ClusterView> {
      const before = await row(id);
      // A program that only knows the number expects a new one to apply.
      const stillFollows = before.objectiveFollows && given.objectiveMinutes === before.objectiveMinutes;
      const input = { ...given, objectiveFollows: given.objectiveFollows ?? stillFollows };
      managed.assertFree(id);
      if (before.source === "environment") return updateBesideConnection(before, input, tx);
      checkInput(input, targets);
      await assertFree(id);
      assertSecretsStayHome(before, input);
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
      return toView({ ...before, ...changes });
    },

    /** A running restore does this itself, so the caller has to make sure that no other one is running. */
    async replaceToken(id: string, token: string, tx: Tx): Promise<void> {
      const { sealedToken } = encrypt(id, { token, httpAuth: null });
      await store.update(id, { sealedToken, updatedAt: new Date(clock.nowMs()) }, tx);
    },

    async remove(id: string, tx: Tx): Promise<void> {
      assertRemovable(await row(id));
      managed.assertFree(id);
      await assertFree(id);
      await store.remove(id, tx);
      clients.forget(id);
    },

    ...createExaminer({ ...deps, environment, connectionOf, row }),

    syncEnvironment: environment.sync,

    close: clients.close,
  };
}

const watchedJsonOf = ({ watchedFolders }: Input, before: ClusterRow | null): string =>
  watchedFolders === undefined ? (before?.watchedJson ?? "[]") : JSON.stringify([...new Set(watchedFolders)]);

/** The columns without secrets. A setting that the input leaves out keeps its value. */
function toColumns(input: Input, before: ClusterRow | null) {
  const aside = asideAfterSaving(parseTexts(before?.asideJson ?? "[]"), input.addresses);
  return {
    name: input.name,
    addressesJson: JSON.stringify(input.addresses),
    asideJson: aside.length === 0 ? null : JSON.stringify(aside),
    ...settingsOf(input, before),
    watchedJson: watchedJsonOf(input, before),
  };
}
