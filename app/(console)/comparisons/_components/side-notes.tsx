import { Note } from "#app/_ui/status/note.tsx";
import { datacenterOf } from "#app/_ui/text/snapshot-name.ts";
import { rewrittenWords } from "../_lib/kinds.ts";
import type { Side } from "../_lib/side-words.ts";
import type { ComparisonState } from "./use-comparison.ts";

/** An unlabelled upload can be from any cluster. */
const differ = (a: string | null, b: string | null): boolean => a !== null && b !== null && a !== b;

/** Important notes about the sides, shown before the results. */
export function SideNotes({ state }: { state: ComparisonState }) {
  const { side: a } = state.a;
  const { side: b } = state.b;
  if (a === null || b === null) return null;
  const areApart = differ(a.datacenter, b.datacenter) || differ(a.clusterId, b.clusterId);
  const rewritten = rewrittenWords(state.comparison?.summary?.kinds ?? []);
  return (
    <>
      <Unsound name="A" side={a} />
      <Unsound name="B" side={b} />
      {areApart && (
        <Note tone="warn" title="Different datacenters.">
          Expect many differences between {a.datacenter === null ? "A" : datacenterOf(a)} and{" "}
          {b.datacenter === null ? "B" : datacenterOf(b)}.
        </Note>
      )}
      {!areApart && rewritten !== "" && <Note>{rewritten}</Note>}
    </>
  );
}

function Unsound({ name, side }: { name: string; side: Side }) {
  if (side.state === "corrupt") {
    return (
      <Note tone="bad" title={`${name} is corrupt.`}>
        Its checksums no longer match. These differences were recorded while it was intact.
      </Note>
    );
  }
  if (side.state === "archiveMissing") {
    return (
      <Note tone="bad" title={`The archive of ${name} is missing.`}>
        These differences were recorded before it went missing.
      </Note>
    );
  }
  if (side.state === "stale") {
    return (
      <Note tone="warn" title={`${name} is stale.`}>
        It was taken from a server that lagged behind the leader, so recent writes may be missing.
      </Note>
    );
  }
  return null;
}
