import { formatVirtualIp } from "#core/engine/archive/contract.ts";
import type { ComparedField } from "#core/inspect/comparisons/contract.ts";
import type { RedactedValueView } from "#core/inspect/contents/contract.ts";
import { formatBytes, formatDigest } from "../text/format.ts";
import { markInvisibleCharactersInLine } from "./invisible-characters.ts";
import { fromBase64 } from "./value-view-text.ts";

type Value = NonNullable<ComparedField["before"]> | null;

const shortChars = 36;
const shownChars = 20_000;
const dots = "••••••••";

/** A value of a record as text. Secrets are dots with their length and fingerprint, bytes are only counted. */
export function RecordFieldText({ value }: { value: Value }) {
  if (isRedacted(value)) {
    return (
      <>
        {dots}{" "}
        <em>
          {formatBytes(value.bytes)}, fingerprint {value.fingerprint}
        </em>
      </>
    );
  }
  const text = formatFieldValue(value);
  const cut = text.length > shownChars;
  const lines = (cut ? text.slice(0, shownChars) : text)
    .split("\n")
    .map(markInvisibleCharactersInLine)
    .join("\n");
  return (
    <>
      {lines}
      {cut && <span className="t3"> … {formatBytes(text.length)} in total</span>}
    </>
  );
}

/** Whether both values fit on one line with an arrow in between. */
export function isShortFieldValue(value: Value): boolean {
  if (isRedacted(value)) return true;
  const text = formatFieldValue(value);
  return text.length <= shortChars && !text.includes("\n");
}

/** Texts are shown unchanged, all other values as JSON. */
function formatFieldValue(value: Value): string {
  if (typeof value === "string") return value === "" ? '""' : value;
  if (isBytes(value)) return describeBinaryValue(value.base64);
  const compact = JSON.stringify(value);
  return compact.length <= shortChars ? compact : JSON.stringify(value, null, 2);
}

const digestBytesMax = 64;

/** A virtual IP as its offset, a digest by its first and last digits; of anything longer only the length. */
function describeBinaryValue(base64: string): string {
  const bytes = fromBase64(base64);
  if (bytes.length > digestBytesMax) return `${formatBytes(bytes.length)} of binary data`;
  return (
    formatVirtualIp(bytes) ??
    formatDigest([...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join(""))
  );
}

function isRedacted(value: Value): value is RedactedValueView {
  return typeof value === "object" && value !== null && "redacted" in value && value.redacted === true;
}

function isBytes(value: Value): value is { base64: string } {
  return typeof value === "object" && value !== null && "base64" in value && typeof value.base64 === "string";
}
