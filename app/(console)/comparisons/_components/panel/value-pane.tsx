"use client";

import { IconHistory } from "@tabler/icons-react";
import { useEffect, useState } from "react";
import { useLocalStorageValue } from "#app/_client/browser/use-local-storage-value.ts";
import { useCanInAllScopes } from "#app/_client/session/use-can-all.ts";
import { buildTimelineHref } from "#app/_client/url/datacenter-url.ts";
import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { PaneBack } from "#app/_ui/layout/pane-back.tsx";
import panes from "#app/_ui/layout/two-panes.module.css";
import { Note } from "#app/_ui/status/note.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import type { TextDiffView } from "#app/_ui/values/text-diff.tsx";
import { TextDiffSwitch } from "#app/_ui/values/text-diff-switch.tsx";
import type { DifferenceListEntry } from "../../_lib/entries.ts";
import { getDefaultRestoreTarget } from "../../_lib/live-datacenter.ts";
import { buildValueColumnHeadings, describeValuesOfBothSides } from "../../_lib/value-text.ts";
import type { LoadedDifferences } from "../use-differences.ts";
import { KeyDifferencePane } from "./key-difference.tsx";
import css from "./panel.module.css";
import { RecordDifferencePane } from "./record-difference.tsx";

type RowEntry = Extract<DifferenceListEntry, { type: "row" }>;
type Props = {
  differences: LoadedDifferences;
  address: { kind: string; id: string };
  /** null if the difference is only known from a link, because its row isn't loaded. */
  entry: RowEntry | null;
  onBack: () => void;
};

const settleMs = 120;
const parseStoredDiffView = (stored: unknown): TextDiffView => (stored === "unified" ? "unified" : "split");

/** One difference with its name, values and indexes. Another one needs another React `key`. */
export function ValuePane({ differences: { comparison, isForRestore }, address, entry, onBack }: Props) {
  const [view, setView] = useLocalStorageValue("snapkeep.compare.view", parseStoredDiffView);
  const columns = buildValueColumnHeadings(comparison, isForRestore, useTimeFormatters());
  const mayRead = useCanInAllScopes("snapshot.values", [comparison.a, comparison.b]);
  const isSettled = useHasMountDelayPassed();
  const row = entry?.row;
  const isKey = address.kind === "kv";
  const name = row?.label ?? (isKey ? decodeKeyId(address.id) : address.id);
  const dc = getDefaultRestoreTarget(comparison);
  // The rows of a preflight's comparison also go from the snapshot to now, but now is on the left.
  const isLaterFirst = isForRestore || comparison.a.snapshotId === null;
  const sides = (isLaterFirst ? [row?.after, row?.before] : [row?.before, row?.after]).map(
    (side) => side ?? null,
  );
  const indexes = describeValuesOfBothSides(
    sides.map((side) => (side?.modifyIndex == null ? null : formatNumber(side.modifyIndex))),
    columns.phrases,
  );
  const sizes = describeValuesOfBothSides(
    sides.map((side) => side && formatBytes(side.bytes)),
    columns.phrases,
  );
  const hasLayouts = isKey && mayRead.allowed && (row === undefined || row.change === "changed");
  return (
    <>
      <div className={panes.head}>
        <PaneBack label="Back to the list" onClick={onBack} />
        <div className={`${panes.title} ${css.title} row`}>
          <h2 className={css.name}>
            <KeyNameText text={name} className="" dimsFolder />
          </h2>
          <CopyButton text={name} label="Copy name" />
        </div>
        {isKey && dc !== null && (
          <GuardedButton
            permission="snapshot.read"
            scopes={[dc]}
            leftSection={<IconHistory aria-hidden />}
            href={buildTimelineHref(dc, { key: name })}
          >
            History
          </GuardedButton>
        )}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard */}
      <section className={`focus-inside ${css.body}`} aria-label="Both sides" tabIndex={0}>
        {row?.byConsul && (
          <div className={panes.message}>
            <Note>{row.byConsul.text}</Note>
          </div>
        )}
        {isKey && !mayRead.allowed ? (
          <div className={css.message}>
            <Note title="You can't view values.">{mayRead.reason}.</Note>
            {sizes !== "" && <p className="t2">Size: {sizes}</p>}
          </div>
        ) : !isSettled ? (
          <SkeletonList rows={3} height={28} />
        ) : isKey ? (
          <KeyDifferencePane
            comparison={comparison}
            keyId={address.id}
            name={name}
            columns={columns}
            view={view}
          />
        ) : (
          <RecordDifferencePane comparisonId={comparison.id} record={row ?? address} columns={columns} />
        )}
      </section>
      <div className={css.footer}>
        <span className={`t3 tn ${css.summary}`}>{indexes !== "" && `ModifyIndex ${indexes}`}</span>
        {hasLayouts && (
          <div className="from-768">
            <TextDiffSwitch view={view} onChange={setView} />
          </div>
        )}
      </div>
    </>
  );
}

/** The ID comes from the address, so it can be invalid. The request for its values then says so. */
function decodeKeyId(keyId: string): string {
  try {
    const bytes = atob(keyId.replaceAll("-", "+").replaceAll("_", "/"));
    return new TextDecoder().decode(Uint8Array.from(bytes, (letter) => letter.charCodeAt(0)));
  } catch {
    return keyId;
  }
}

/** False for a moment, so that holding an arrow key doesn't read and audit every value. */
function useHasMountDelayPassed(): boolean {
  const [isSettled, setSettled] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(true), settleMs);
    return () => clearTimeout(timer);
  }, []);
  return isSettled;
}
