"use client";

import { Button } from "@mantine/core";
import { IconLink, IconLinkOff, IconLoader2 } from "@tabler/icons-react";
import { Note } from "#app/_ui/status/note.tsx";
import { formatDigest, formatNumber } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { BrokenEntry, ChainReport } from "#core/platform/audit/contract.ts";
import css from "./audit-head.module.css";

type Props = { report: ChainReport | null; unchecked: number; checking: boolean };

/** The result of the last check of the hash chain, and whether newer entries are unchecked. */
export function ChainBadge({ report, unchecked, checking }: Props) {
  if (checking) {
    return (
      <span className={css.chain} data-tone="run" role="status">
        <IconLoader2 size={14} className="spin" aria-hidden />
        Verifying all entries…
      </span>
    );
  }
  if (report === null) return <span className={`t3 fs12 ${css.quiet}`}>Hash chain not verified yet</span>;
  switch (report.state) {
    case "empty":
      return <span className={`t3 fs12 ${css.quiet}`}>No entries to verify yet</span>;
    case "intact":
      return (
        <span className={css.chain} data-tone="good" role="status">
          <IconLink size={14} aria-hidden />
          Hash chain verified up to entry {formatNumber(report.lastEntry)}
          {unchecked > 0 && ` of ${formatNumber((report.lastEntry ?? 0) + unchecked)}`}
        </span>
      );
    case "unchecked":
      return (
        <span className={css.chain} role="status">
          Hash chain couldn't be checked
        </span>
      );
    case "broken":
      return (
        <span className={css.chain} data-tone="bad" role="status">
          <IconLinkOff aria-hidden />
          Hash chain broken at entry {formatNumber(report.broken?.entry)}
        </span>
      );
    default:
      return report.state satisfies never;
  }
}

/** `head 8c1f…e07a, checked 03:14:05`, and what else the check covered. */
export function ChainFacts({ report }: { report: ChainReport }) {
  const { head, anchors, archivedThrough, archivesElsewhere, durationMs } = report;
  return (
    <span className={`fs12 ${css.facts}`} title={head ?? undefined}>
      {head !== null && (
        <>
          latest hash <span className="mono">{formatDigest(head)}</span>,{" "}
        </>
      )}
      verified <Time at={report.checkedAt} />
      {durationMs >= 1_000 && ` in ${formatNumber(Math.round(durationMs / 1_000))} s`}
      {anchors.checked > 0 &&
        `, matches ${formatCountWithNoun(anchors.checked, "hash", "hashes")} saved outside the database`}
      {archivedThrough !== null && `, archived up to entry ${formatNumber(archivedThrough)}`}
      {archivesElsewhere > 0 &&
        `, ${formatCountWithNoun(archivesElsewhere, "archive file")} on other hosts not verified`}
    </span>
  );
}

type BrokenProps = { broken: BrokenEntry; readError: string | null; onOpen: (entry: number) => void };

/** A manipulated log is the most serious message of this page. */
export function BrokenChainNote({ broken, readError, onOpen }: BrokenProps) {
  return (
    <Note
      tone="bad"
      role="alert"
      icon={IconLinkOff}
      className={css.broken ?? ""}
      title={`Hash chain broken at entry ${formatNumber(broken.entry)}.`}
      {...(isEntryMissing(broken)
        ? {}
        : {
            action: (
              <Button size="xs" onClick={() => onOpen(broken.entry)}>
                Open entry
              </Button>
            ),
          })}
    >
      {broken.words} {readError ?? "All earlier entries are intact."} Don't trust the log from this entry on:
      keep a copy of the database as it is now, and compare it with an anchor, an archive file or a backup.
    </Note>
  );
}

/** A removed or archived entry can't be opened. */
function isEntryMissing({ kind }: BrokenEntry): boolean {
  return kind === "missing" || kind === "tail-cut" || kind === "archive";
}
