import { z } from "zod";
import { origin } from "#core/inspect/origin/contract.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { replacedNode } from "#core/restore/new-servers/index.ts";
import { type PreflightCheckName, type PreflightCheckView, preflightCheckView } from "../contract.ts";
import { workloadImpact } from "./workloads.ts";

/** A preflight check, plus the fields that are stored with it but never shown. */
export const preflightCheckResult = preflightCheckView.extend({
  /**
   * A constant name for the reason of a warning, because the numbers and names in its title can change. null: from a
   * version without reasons.
   */
  reason: z.string().nullable().default(null),
  /** The severity of the warning as a number. Only compare it for the same name and reason. */
  extent: z.number().default(0),
  /** For `node_ids`: the nodes with a new ID, which the catalog no longer has after the restore. */
  replaced: replacedNode.array().optional(),
  /** For `nodes`: the addresses of clients that can't find the new servers. */
  stranded: z.array(z.string()).optional(),
  /** For `same_cluster` or `origin`. A preflight has one of the two. */
  origin: origin.optional(),
  /** For `deleted_tokens`: the AccessorIDs of the tokens that it counts. */
  tokenIds: z.array(z.string()).optional(),
  /** For `workloads`. */
  workloads: workloadImpact.optional(),
});
export type PreflightCheckResult = z.output<typeof preflightCheckResult>;

const storedChecks = defineStoredJson("the checks of a preflight", preflightCheckResult.array());
export const parsePreflightChecks = (preflight: { linesJson: string } | null): PreflightCheckResult[] =>
  storedChecks.read(preflight?.linesJson ?? "[]");
export const parsePreflightChecksOrEmpty = (
  preflight: { linesJson: string } | null,
): PreflightCheckResult[] => storedChecks.readOr(preflight?.linesJson ?? null, []);

const withoutAdvice = { todo: "", accept: "", reason: null, extent: 0 };

export const createPassedCheck = (
  name: PreflightCheckName,
  title: string,
  detail = "",
): PreflightCheckResult => ({
  ...withoutAdvice,
  name,
  result: "pass",
  title,
  detail,
});

/** @param texts `accept` is what the user confirms, in the first person. */
export const createPreflightWarning = (
  name: PreflightCheckName,
  title: string,
  texts: { reason: string; extent?: number; detail: string; todo: string; accept: string },
): PreflightCheckResult => ({ extent: 0, name, result: "warning", title, ...texts });

export const createPreflightBlocker = (
  name: PreflightCheckName,
  title: string,
  texts: { detail: string; todo: string },
): PreflightCheckResult => ({ ...withoutAdvice, name, result: "block", title, ...texts });

/**
 * Whether a current warning was already accepted: with the same name and reason, and at least the same extent. Titles
 * aren't compared, because their numbers can change without a new risk.
 */
export function wasAccepted(
  warning: PreflightCheckResult,
  earlierChecks: readonly PreflightCheckResult[],
): boolean {
  return earlierChecks.some(
    ({ name, result, title, reason, extent }) =>
      result === "warning" &&
      name === warning.name &&
      (reason === null ? title === warning.title : reason === warning.reason && extent >= warning.extent),
  );
}

/** A warning with the name under which it is accepted. */
export const formatWarningWithName = ({ name, title }: Pick<PreflightCheckView, "name" | "title">): string =>
  `"${name}" (${title})`;

/** The warnings of a preflight that aren't among these names. */
export const findUnacceptedWarnings = (
  lines: readonly PreflightCheckResult[],
  accepted: readonly PreflightCheckName[],
): PreflightCheckResult[] =>
  lines.filter(({ result, name }) => result === "warning" && !accepted.includes(name));

const severityOrder = { block: 0, warning: 1, pass: 2 } as const;

/** Sorts blockers first, then warnings, then passed checks, each in its original order. */
export function sortChecksBySeverity<Line extends PreflightCheckView>(lines: readonly Line[]): Line[] {
  return lines
    .map((line, at) => ({ line, at }))
    .sort((a, b) => severityOrder[a.line.result] - severityOrder[b.line.result] || a.at - b.at)
    .map(({ line }) => line);
}

/** Two units at most: "3 h 12 min". */
export function formatPreflightDuration(ms: number): string {
  const seconds = Math.floor(ms / 1_000);
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return minutes % 60 === 0 ? `${hours} h` : `${hours} h ${minutes % 60} min`;
  return `${Math.floor(hours / 24)} d`;
}

/** `Thu 23 Jul 02:32 UTC`. */
export function formatUtcMoment(iso: string): string {
  const [, day = "", date = "", month = ""] = /^(\w+), 0?(\d+) (\w+)/.exec(new Date(iso).toUTCString()) ?? [];
  return `${day} ${date} ${month} ${iso.slice(11, 16)} UTC`;
}

export const aclsDisabledReason = "acls_disabled";

/** Whether a preflight has found that its target has no ACLs. */
export const isWithoutAcls = (lines: readonly PreflightCheckResult[]): boolean =>
  lines.some(({ reason }) => reason === aclsDisabledReason);
