"use client";
import { IconLock } from "@tabler/icons-react";
import { useState } from "react";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import { markInvisibleCharactersInLine } from "#app/_ui/values/invisible-characters.ts";
import { formatKeyName } from "#app/_ui/values/key-name.tsx";
import { fromBase64 } from "#app/_ui/values/value-view-text.ts";
import { VisibleText } from "#app/_ui/values/visible-text.tsx";
import { formatVirtualIp } from "#core/engine/archive/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import {
  type BrowsedRecordField,
  type BrowsedRecordFields,
  getBase64Text,
  getTruncatedLength,
  hasNestedFields,
  isRedacted,
} from "./field-values.ts";
import css from "./records.module.css";

const shownAtFirst = 100;
/** 16 bytes in base64. */
const virtualIpChars = 24;
const textCharsAtFirst = 1_000;
/**
 * Deeper fields are initially closed, because a malicious record could otherwise create a page with a million elements.
 */
const openDepth = 3;

/** The fields of a record as a collapsible tree, with Consul's own names. */
export function FieldTree({ fields }: { fields: BrowsedRecordFields }) {
  return <Entries entries={Object.entries(fields)} depth={0} />;
}

function Entries({
  entries,
  depth,
}: {
  entries: readonly (readonly [string, BrowsedRecordField])[];
  depth: number;
}) {
  const [limit, setLimit] = useState(shownAtFirst);
  return (
    <ul className={css.entries}>
      {entries.slice(0, limit).map(([name, value], index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the fields of a record keep their places
        <Entry key={`${index}-${name}`} name={name} value={value} depth={depth} />
      ))}
      {entries.length > limit && (
        <li>
          <button type="button" className={`link ${css.inline}`} onClick={() => setLimit(limit * 10)}>
            {formatNumber(entries.length - limit)} more…
          </button>
        </li>
      )}
    </ul>
  );
}

function Entry({ name, value, depth }: { name: string; value: BrowsedRecordField; depth: number }) {
  const [open, setOpen] = useState(depth < openDepth);
  const entries = listInnerFields(value);
  const label = <span className={css.fieldName}>{formatKeyName(name, 80)}</span>;
  if (entries === null || entries.length === 0) {
    return (
      <li className={css.leaf}>
        {label} <Leaf value={value} />
      </li>
    );
  }
  const size = Array.isArray(value)
    ? formatCountWithNoun(entries.length, "item")
    : formatCountWithNoun(entries.length, "field");
  return (
    <li>
      <details open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>
          {label} <span className="t3">{size}</span>
        </summary>
        {open && <Entries entries={entries} depth={depth + 1} />}
      </details>
    </li>
  );
}

/** The inner fields of a value, or null for a single value. */
function listInnerFields(value: BrowsedRecordField): (readonly [string, BrowsedRecordField])[] | null {
  if (Array.isArray(value)) return value.map((item, index) => [String(index), item] as const);
  if (
    !hasNestedFields(value) ||
    isRedacted(value) ||
    getBase64Text(value) !== null ||
    getTruncatedLength(value) !== null
  )
    return null;
  return Object.entries(value);
}

function Leaf({ value }: { value: BrowsedRecordField }) {
  const [whole, setWhole] = useState(false);
  if (value === null) return <span className="t3">null</span>;
  if (Array.isArray(value)) return <span className="t3">empty list</span>;
  if (typeof value === "boolean" || typeof value === "number")
    return <span className="mono">{String(value)}</span>;
  if (hasNestedFields(value)) return <Whole value={value} />;
  if (value === "") return <span className="t3">empty</span>;
  const text = whole || value.length <= textCharsAtFirst ? value : value.slice(0, textCharsAtFirst);
  return (
    <span className={css.text}>
      <bdi>
        <VisibleText text={text.split("\n").map(markInvisibleCharactersInLine).join("\n")} />
      </bdi>
      {text.length < value.length && (
        <button type="button" className={`link ${css.inline}`} onClick={() => setWhole(true)}>
          … show all {formatNumber(value.length)} characters
        </button>
      )}
    </span>
  );
}

function Whole({ value }: { value: { [name: string]: BrowsedRecordField } }) {
  if (isRedacted(value)) {
    return (
      <span className="t2">
        <Tag>
          <IconLock size={12} aria-hidden />
          redacted {formatBytes(value.bytes)}
        </Tag>{" "}
        fingerprint <span className="mono">{value.fingerprint}</span>
      </span>
    );
  }
  const cut = getTruncatedLength(value);
  if (cut !== null) return <span className="t3">{formatBytes(cut)}, too large to show here</span>;
  const base64 = getBase64Text(value);
  if (base64 === null) return <span className="t3">no fields</span>;
  const virtualIp = base64.length === virtualIpChars ? formatVirtualIp(fromBase64(base64)) : null;
  if (virtualIp !== null) return <span className="mono">{virtualIp}</span>;
  const length = Math.floor((base64.replace(/=+$/, "").length * 3) / 4);
  return (
    <span className={css.text}>
      <span className="t3">{formatBytes(length)} in base64</span> {base64.slice(0, 200)}
      {base64.length > 200 && "…"}
    </span>
  );
}
