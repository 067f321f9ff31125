import type { IdentityReport } from "#core/engine/archive/identity/index.ts";

/** The comparison of an archive with the Consul that it was restored into. Browser-safe: types only. */
export type TempConsulReport = Omit<IdentityReport, "foundIndex"> & {
  /** How many keys were read back through the KV API, and how many of them had the archive's bytes and flags. */
  readonly sampledKeys: number;
  readonly sampledEqual: number;
  /** From the first byte read of the archive until Consul was ready to receive it. */
  readonly startMs: number;
  /** From the first byte sent until Consul served the restored data. */
  readonly restoreMs: number;
  readonly compareMs: number;
};

export type TempConsulPhase = "starting" | "restoring" | "comparing" | "removing";

export type TempConsulResult = {
  /**
   * `failed`: Consul did not accept the archive, could not be started, or took too long. `differs`: Consul accepted it,
   * but the data isn't the same.
   */
  readonly outcome: "passed" | "differs" | "failed";
  /** One sentence, in Consul's own words if it responded. */
  readonly text: string;
  /** The versions of the servers in the archive. Empty if the archive doesn't contain them. */
  readonly archiveVersions: readonly string[];
  /**
   * Whether the result says something about the archive. It doesn't if the drill ended before the archive was sent, or
   * because of the host (a timeout, a full disk, a killed Consul).
   */
  readonly isProof: boolean;
  /** Null unless Consul took the archive. */
  readonly report: TempConsulReport | null;
  readonly durationMs: number;
};
