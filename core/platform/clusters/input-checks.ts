import { isDeepStrictEqual } from "node:util";
import type { z } from "zod";
import { assertEnteredAddressAllowed, parseConsulAddress } from "#core/engine/consul/index.ts";
import { createConflictError, createFieldError } from "#core/kernel/errors.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { ClusterView, clusterInput } from "./contract.ts";
import type { ClusterRow } from "./store.ts";
import { parseClusterTextList, readCertificate } from "./view.ts";

type Input = z.output<typeof clusterInput>;

/**
 * A stored token is only sent to its original addresses. Otherwise, a user who can edit a cluster could send the token
 * to an address of their own and read it there.
 */
export function assertSecretsReenteredIfNewAddress(
  before: ClusterRow,
  input: Pick<Input, "addresses" | "token" | "httpAuth">,
): void {
  const savedAddresses = new Set(parseClusterTextList(before.addressesJson));
  if (input.addresses.every((address) => savedAddresses.has(address))) return;
  const createReenterError = (field: "token" | "httpAuth", what: string) =>
    createFieldError(
      field,
      `You changed the address. Enter ${what} again: saved credentials are only sent to the address they were saved for.`,
    );
  if (before.sealedToken !== null && input.token === undefined)
    throw createReenterError("token", "the token");
  if (before.sealedHttpAuth !== null && input.httpAuth === undefined)
    throw createReenterError("httpAuth", "the gateway's password");
}

export function assertRemovable(clusterRow: ClusterRow): void {
  if (clusterRow.source === "environment")
    throw createSetByVariableError("This cluster is", "CONSUL_HTTP_ADDR");
}

/** For the cluster of CONSUL_HTTP_ADDR, only settings outside of its connection can change. */
export function assertEnvConnectionUnchanged(current: ClusterView, input: Input): void {
  if ((input.restoreApproval ?? current.restoreApproval) !== current.restoreApproval)
    throw createSetByVariableError("Approval of restores into this cluster is", "SNAPKEEP_RESTORE_APPROVAL");
  const secrets = [
    [input.token, current.hasToken],
    [input.httpAuth, current.hasHttpAuth],
    [input.clientKeyPem, current.hasClientKey],
  ] as const;
  const isKept =
    isDeepStrictEqual(input.addresses, current.addresses) &&
    (input.caPem ?? current.caPem) === current.caPem &&
    (input.clientCertPem ?? current.clientCertPem) === current.clientCertPem &&
    input.tlsServerName === current.tlsServerName &&
    input.tlsVerify === current.tlsVerify &&
    secrets.every(
      ([enteredSecret, isStored]) => enteredSecret === undefined || (enteredSecret === "" && !isStored),
    );
  if (!isKept) throw createSetByVariableError("The connection of this cluster is", "CONSUL_HTTP_ADDR");
}

const createSetByVariableError = (what: string, variable: string) =>
  createConflictError(
    `${what} configured through ${variable}. Change the environment variable and restart Snapkeep.`,
  );

/**
 * Checks what a schema can't: the syntax of addresses and certificates.
 * @param environmentAddresses addresses that no user entered, because the environment can use a Unix socket.
 */
export function assertValidClusterInput(
  input: Input,
  targets: TargetPolicy,
  environmentAddresses: readonly string[] = [],
): void {
  const entered = input.addresses.filter((address) => !environmentAddresses.includes(address));
  for (const address of entered) assertEnteredAddressAllowed(parseConsulAddress(address), targets);
  for (const field of ["caPem", "clientCertPem"] as const) {
    const pem = input[field];
    if (pem === undefined || pem === "") continue;
    const isInvalid = readCertificate(pem) === null;
    // All users with access to the cluster can see the certificates. Keys are encrypted.
    if (isInvalid || pem.includes("PRIVATE KEY-----")) {
      const userMessage = isInvalid
        ? "This is not a PEM certificate."
        : "This contains a private key. Enter only certificates here and use the separate field for the key.";
      throw createFieldError(field, userMessage);
    }
  }
  const key = input.clientKeyPem;
  if (key !== undefined && key !== "" && !key.includes("-----BEGIN")) {
    throw createFieldError("clientKeyPem", "This is not a PEM private key.");
  }
}
