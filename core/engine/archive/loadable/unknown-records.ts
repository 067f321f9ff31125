import {
  type ConsulVersion,
  isEnterprise,
  isOlder,
  parseConsulVersion,
} from "#core/kernel/consul/consul-version.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import {
  type CanLoad,
  canLoadConfigKind,
  canLoadRecordType,
  isEnterpriseKind,
  isEnterpriseType,
  isVersionCovered,
} from "./versions.ts";

type RecordQuestion = {
  /** The record types and the kinds of config entries in the snapshot. */
  types: readonly { type: number; name: string; count: number }[];
  configKinds: readonly string[];
  /** The version that wrote it. null: unknown. */
  snapshotVersion: string | null;
  targetVersion: string;
};

/** Records that a server may not know, in words: `Peering (type 35, 1)`. Its leader crashes when it reads an unknown one. */
type UnknownRecords = {
  /** The server doesn't know these. */
  refused: string[];
  /** Snapkeep doesn't know these, including the refused ones. */
  doubtful: string[];
  /** The same version wrote the snapshot, and can always read its own records. */
  isOwn: boolean;
};

type Doubt = { label: string; loads: CanLoad };

/** Finds the records that the target's version doesn't know. Those of Enterprise are judged separately. */
export function findUnknownRecords(question: RecordQuestion): UnknownRecords {
  const target = parseConsulVersion(question.targetVersion);
  const source = parseConsulVersion(question.snapshotVersion);
  if (target === null) return { refused: [], doubtful: [], isOwn: false };
  const doubts = findDoubtfulRecords(question, target);
  const isOwn = source !== null && !isOlder(target, source) && !isOlder(source, target);
  const refused = isOwn ? [] : doubts.filter(({ loads }) => loads === false || isRefused(target, source));
  const describeDoubt = ({ label }: Doubt): string => label;
  return { refused: refused.map(describeDoubt), doubtful: doubts.map(describeDoubt), isOwn };
}

/** Whether a server refuses unknown records. That is only certain if it is older than the version that wrote them. */
function isRefused(target: ConsulVersion, source: ConsulVersion | null): boolean {
  return source === null ? isVersionCovered(target) : isOlder(target, source);
}

function findDoubtfulRecords(
  { types, configKinds, targetVersion }: RecordQuestion,
  target: ConsulVersion,
): Doubt[] {
  const typeDoubts = types
    .filter(({ type }) => !isEnterpriseType(type))
    .map(({ name, type, count: number }) => ({
      label: `${name} (type ${type}, ${formatCount(number)})`,
      loads: canLoadRecordType(target, type),
    }));
  const kindDoubts = configKinds
    // For the community edition, the check of the edition covers them.
    .filter((kind) => isEnterprise(targetVersion) || !isEnterpriseKind(kind))
    .map((kind) => ({ label: `config entries of the kind ${kind}`, loads: canLoadConfigKind(target, kind) }));
  return [...typeDoubts, ...kindDoubts].filter(({ loads }) => loads !== true);
}
