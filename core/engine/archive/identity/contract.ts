// Whether a datacenter has the data of an archive. Browser-safe: types only.
import type { AutomaticChange } from "../compare/contract.ts";
import type { RecordKind } from "../records/visitor.ts";

/** Numbers of records. */
type Counts = {
  /** In the expected archive. */
  readonly wanted: number;
  /** In the actual archive. */
  readonly found: number;
  /** Equal in everything that users care about. */
  readonly equal: number;
  /** Differs because of automatic changes by Consul and its agents: nodes, services, checks, sessions, locks. */
  readonly moved: number;
  /** Differs, and was written after `sinceIndex`. */
  readonly writtenSince: number;
  /** Restored, but the Consul that loaded it stores it in another form. */
  readonly migrated: number;
  /** Differs only because that Consul drops something in every restore. */
  readonly lost: number;
  /** Differs, but belongs to the primary datacenter, which sends it again. A restore can't change that. */
  readonly replicated: number;
  /** Differs, and the records show no reason. */
  readonly unexplained: number;
};

/** The results for one kind. */
export type KindIdentity = Counts & { readonly kind: RecordKind; readonly typeName: string };

/** What Consul did to `count` records as a sentence, with the kind and name of one of them. */
export type AutomaticChangeGroup = AutomaticChange & { readonly count: number; readonly example: string };

export type IdentityReport = Counts & {
  /** True if there is no unexplained difference. */
  readonly matches: boolean;
  /** How many of the unexplained records are gone, and could have been deleted since without leaving a tombstone. */
  readonly missing: number;
  /** True if there is no difference at all. */
  readonly isExact: boolean;
  /**
   * The records of the found archive that the wanted one doesn't have with the same content and raft index. A restore keeps
   * both, and any later write changes the index, even if it writes the same content.
   */
  readonly fromElsewhere: number;
  readonly byConsul: readonly AutomaticChangeGroup[];
  readonly kinds: readonly KindIdentity[];
  /** Up to ten unexplained differences, by kind and name, never with a value. */
  readonly examples: readonly string[];
  /** The raft index that meta.json of the found archive gives. */
  readonly foundIndex: number | null;
  /** The wanted archive is from several servers, and the found one is from another raft term. */
  readonly hasOtherLeader?: boolean;
};
