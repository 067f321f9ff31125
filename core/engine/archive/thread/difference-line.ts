import type {
  AutomaticChange,
  Difference,
  DifferenceChange,
  KvSide,
  RecordSide,
} from "../compare/contract.ts";
import type { RecordKind } from "../records/visitor.ts";
import type { DifferenceSection } from "./messages.ts";

/** The position and metadata of a record. The fields from `valueBytes` on are only set for keys. */
export type LineSide = {
  readonly offset: number;
  readonly bytes: number;
  readonly modifyIndex: number | null;
  readonly valueBytes?: number;
  readonly flags?: string;
  readonly lockIndex?: number;
  readonly session?: string;
};

/** A stored difference: a line of JSON. Never contains a value or a field. */
export type DifferenceLine = {
  readonly kind: RecordKind;
  readonly typeName: string;
  /** The key's bytes in base64url for keys, else the record's identity. */
  readonly id: string;
  /** `partition/namespace` of an Enterprise key, else empty. */
  readonly ns: string;
  readonly change: DifferenceChange;
  readonly churn: boolean;
  readonly parts: readonly string[];
  readonly before: LineSide | null;
  readonly after: LineSide | null;
  readonly byConsul?: AutomaticChange;
};

function toDifferenceLine(difference: Difference): DifferenceLine {
  const { kind, change, churn, before, after } = difference;
  if (difference.kind === "kv") {
    const { partition, namespace } = difference;
    return {
      kind,
      typeName: "KVS",
      id: Buffer.from(difference.key).toString("base64url"),
      ns: partition === "" && namespace === "" ? "" : `${partition}/${namespace}`,
      change,
      churn,
      parts: difference.parts,
      before: difference.before === null ? null : toKvLineSide(difference.before),
      after: difference.after === null ? null : toKvLineSide(difference.after),
    };
  }
  return {
    kind,
    typeName: difference.typeName,
    id: difference.identity,
    ns: "",
    change,
    churn,
    parts: [],
    before: before === null ? null : toRecordLineSide(before as RecordSide),
    after: after === null ? null : toRecordLineSide(after as RecordSide),
    ...(difference.byConsul !== undefined && { byConsul: difference.byConsul }),
  };
}

function toKvLineSide(side: KvSide): LineSide {
  const { offset, bytes, modifyIndex, valueBytes, lockIndex, session } = side;
  return { offset, bytes, modifyIndex, valueBytes, flags: String(side.flags), lockIndex, session };
}

function toRecordLineSide({ offset, bytes, modifyIndex }: RecordSide): LineSide {
  return { offset, bytes, modifyIndex };
}

/** Creates the stored lines of a comparison, and records where the lines of each kind are. */
export function createDifferenceLines() {
  const sections: { -readonly [Name in keyof DifferenceSection]: DifferenceSection[Name] }[] = [];
  let position = 0;
  return {
    sections: sections as readonly DifferenceSection[],
    next: (difference: Difference): Buffer => {
      const line = Buffer.from(`${JSON.stringify(toDifferenceLine(difference))}\n`);
      let section = sections.at(-1);
      if (section?.kind !== difference.kind) {
        section = { kind: difference.kind, from: position, to: position };
        sections.push(section);
      }
      position += line.length;
      section.to = position;
      return line;
    },
  };
}
