"use client";

import { IconActivity, IconBox, IconFile, IconFolder } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useCan } from "#app/_client/session/use-viewer.ts";
import { buildDifferencesHref } from "#app/_client/url/restore-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { ChangeDetails, ChangeLine } from "#core/monitoring/datacenters/contract.ts";
import { toUndoFocus } from "../_lib/undo.ts";
import { changeDetailsQuery } from "../queries.ts";
import { PhraseText } from "./phrase-text.tsx";
import css from "./rail.module.css";

type Props = { dc: Datacenter; change: NonNullable<ChangeDetails["change"]> };

const icons = { folder: IconFolder, key: IconFile, records: IconBox };

/** The folders, keys and record types of a change. Each links to its undo, with a filter: a folder can hold every team. */
export function ChangeLines({ dc, change }: Props) {
  const { snapshotId, undoFrom, lineCount, background } = change;
  const [showsMore, setShowsMore] = useState(false);
  const [showsBackground, setShowsBackground] = useState(false);
  const fullDetails = useQuery({
    ...changeDetailsQuery(dc, snapshotId, "all"),
    enabled: showsMore || showsBackground,
  });
  const canUndo = useCan("snapshot.take", dc).allowed;
  const lines = (showsMore && fullDetails.data?.change?.lines) || change.lines;
  const renderLines = (shownLines: readonly ChangeLine[]) =>
    shownLines.map((line, index) => (
      <Line
        // biome-ignore lint/suspicious/noArrayIndexKey: the lines have no identity
        key={index}
        line={line}
        href={
          canUndo && undoFrom !== null
            ? buildDifferencesHref(undoFrom.snapshotId, dc, { ...toUndoFocus(snapshotId), ...line.filter })
            : null
        }
      />
    ));
  return (
    <>
      <ul className={css.lines} aria-label="What changed">
        {renderLines(lines)}
        {lineCount > change.lines.length && (
          <li>
            <button
              type="button"
              className="link"
              aria-expanded={showsMore}
              onClick={() => setShowsMore(!showsMore)}
            >
              {showsMore ? "Show fewer" : `Show ${formatCount(lineCount - change.lines.length)} more`}
            </button>
          </li>
        )}
        {background.count > 0 && (
          <li>
            <button
              type="button"
              className="t3"
              aria-expanded={showsBackground}
              onClick={() => setShowsBackground(!showsBackground)}
            >
              <IconActivity size={14} aria-hidden />
              <span className="grow">
                <PhraseText phrase={background.title} />
              </span>{" "}
              <small>{formatCountWithNoun(background.count, "background write")}</small>
            </button>
          </li>
        )}
        {showsBackground && renderLines(fullDetails.data?.change?.background.lines ?? [])}
      </ul>
      <ErrorNote title="Could not load the other folders." error={fullDetails.error} />
    </>
  );
}

function Line({ line: { type, title, countText }, href }: { line: ChangeLine; href: string | null }) {
  const Picture = icons[type];
  const [{ text, isName } = { text: "", isName: false }] = title;
  const content = (
    <>
      <Picture size={14} aria-hidden />
      <span className="grow med">{isName ? <KeyNameText text={text} className="" dimsFolder /> : text}</span>{" "}
      <small className="t2">{countText}</small>
    </>
  );
  return (
    <li>
      {href === null ? (
        <div>{content}</div>
      ) : (
        <Link href={href} prefetch={false}>
          {content}
        </Link>
      )}
    </li>
  );
}
