import { isConsulsOwn } from "#core/engine/archive/names.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { isElsewhere } from "#core/inspect/contents/contract.ts";
import { restorableKinds } from "#core/restore/partial/contract.ts";
import { isLock } from "#core/restore/partial/index.ts";
import type { DifferenceGroup, LeftOutReason } from "./contract.ts";

/** What a difference alone doesn't show. */
export type Ownership = {
  /** The paths of Vault's storages on both sides. */
  vaults: readonly string[];
  /** The identities of tokens from logins, Nomad and Vault. */
  issuedTokens: ReadonlySet<string>;
  /** The identities of prepared queries that end with a session. */
  sessionQueries: ReadonlySet<string>;
};

const catalogKinds: readonly string[] = ["node", "service", "check", "service-virtual-ip", "free-virtual-ip"];

export const keyTextOf = ({ id }: DifferenceLine): string => Buffer.from(id, "base64url").toString("utf8");

export const restorableKindOf = ({ kind }: DifferenceLine): DifferenceGroup["kind"] | undefined =>
  kind === "kv" ? kind : restorableKinds.find((one) => one === kind);

/** Running programs own much of what differs, and its old state would harm them. Returns null for all other data. */
export function whyLeftOut(line: DifferenceLine, owners: Ownership): LeftOutReason | null {
  const { kind, id, change, byConsul } = line;
  if (kind === "kv") return whyKeyIsLeftOut(line, owners);
  if (catalogKinds.includes(kind)) return "catalog";
  if (kind === "session" || owners.sessionQueries.has(id)) return "locks";
  if (owners.issuedTokens.has(id)) return "issuedTokens";
  if (byConsul?.act === "replicated") return "replicated";
  // Identities in Enterprise's namespaces and partitions start with a bracket.
  if (byConsul?.act === "migrated" || isConsulsOwn(kind, id) || id.startsWith("[")) return "unsupported";
  if (restorableKindOf(line) === undefined) return "unsupported";
  // Other records would get a new ID in an undo, and lose their links.
  return change === "added" && kind !== "config-entry" ? "added" : null;
}

function whyKeyIsLeftOut(line: DifferenceLine, { vaults }: Ownership): LeftOutReason | null {
  const [partition, namespace] = line.ns.split("/");
  if (isElsewhere({ partition, namespace })) return "unsupported";
  if (vaults.some((path) => keyTextOf(line).startsWith(path))) return "vault";
  const hasLock = [line.before, line.after].some((side) =>
    isLock({ session: side?.session ?? "", flags: side?.flags ?? "0" }),
  );
  const wasOnlyLocked = line.parts.length === 1 && line.parts[0] === "lockIndex";
  return hasLock || wasOnlyLocked ? "locks" : null;
}
