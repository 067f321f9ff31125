import { tidyAddress } from "#core/kernel/text/pasted-text.ts";
import type { ClusterInput, ClusterView, TestConnectionInput } from "#core/platform/clusters/contract.ts";
import { clusterDefaults, type PlainSettings, pickClusterSettings } from "#core/platform/clusters/names.ts";

/** What to do with a stored secret. The server never returns it, so it can't be shown or edited. */
export type SecretDraft = { act: "keep" } | { act: "replace"; value: string } | { act: "remove" };

/** The form of a cluster. Addresses and folders are entered one per line. */
export type ClusterDraft = PlainSettings & {
  name: string;
  addresses: string;
  token: SecretDraft;
  httpAuth: SecretDraft;
  clientKeyPem: SecretDraft;
  watchedFolders: string;
};

export function createEmptyClusterDraft(): ClusterDraft {
  return {
    ...clusterDefaults,
    objectiveFollows: true,
    name: "",
    addresses: "",
    token: { act: "replace", value: "" },
    httpAuth: { act: "replace", value: "" },
    clientKeyPem: { act: "replace", value: "" },
    watchedFolders: "",
  };
}

export function toClusterDraft(cluster: ClusterView): ClusterDraft {
  return {
    ...pickClusterSettings(cluster),
    name: cluster.name,
    addresses: cluster.addresses.join("\n"),
    token: cluster.hasToken ? { act: "keep" } : { act: "replace", value: "" },
    httpAuth: cluster.hasHttpAuth ? { act: "keep" } : { act: "replace", value: "" },
    clientKeyPem: cluster.hasClientKey ? { act: "keep" } : { act: "replace", value: "" },
    watchedFolders: cluster.watchedFolders.join("\n"),
  };
}

/** If unset, the server keeps the secret. If empty, the server removes it. */
function toSecretInput(secret: SecretDraft): string | undefined {
  switch (secret.act) {
    case "keep":
      return undefined;
    case "remove":
      return "";
    case "replace":
      // Only *Remove* removes a secret.
      return secret.value.trim() === "" ? undefined : secret.value;
    default:
      return secret satisfies never;
  }
}

export function draftToClusterInput(draft: ClusterDraft): ClusterInput {
  const token = toSecretInput(draft.token);
  const httpAuth = toSecretInput(draft.httpAuth);
  const clientKeyPem = toSecretInput(draft.clientKeyPem);
  return {
    ...pickClusterSettings(draft),
    name: draft.name,
    addresses: draft.addresses
      .split(/[\n,]/)
      .map(tidyAddress)
      .filter((line) => line !== ""),
    ...(token === undefined ? {} : { token }),
    ...(httpAuth === undefined ? {} : { httpAuth }),
    ...(clientKeyPem === undefined ? {} : { clientKeyPem }),
    watchedFolders: draft.watchedFolders.split("\n").filter((line) => line !== ""),
  };
}

/** With the ID of a saved cluster, the server uses its stored secrets. */
export function toConnectionTestInput(draft: ClusterDraft, id: string | null): TestConnectionInput {
  return { ...draftToClusterInput(draft), ...(id === null ? {} : { id }) };
}

/** The input to test a saved cluster without a form. */
export function toSavedClusterTestInput(cluster: ClusterView): TestConnectionInput {
  return toConnectionTestInput(
    {
      ...toClusterDraft(cluster),
      token: { act: "keep" },
      httpAuth: { act: "keep" },
      clientKeyPem: { act: "keep" },
    },
    cluster.id,
  );
}
