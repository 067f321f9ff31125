"use client";

import { IconChevronDown, IconChevronRight } from "@tabler/icons-react";
import { useInfiniteQuery } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { buildTimelineHref } from "#app/_client/url/datacenter-url.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { getErrorMessage } from "#app/_ui/status/error-panel.tsx";
import { ChangeSymbol } from "#app/_ui/values/change-symbol.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import type { ChangedFolderKey, FolderChanges, FolderLog } from "#core/restore/folders/contract.ts";
import { countChangedKeys } from "#core/restore/folders/names.ts";
import { folderStepQuery } from "../../queries.ts";
import css from "./folder.module.css";
import { formatStepCounts } from "./folder-rows.ts";
import { ShortValueChange } from "./short-value-change.tsx";

export type FolderView = {
  dc: Datacenter;
  folder: string;
  /** It also allows values. */
  canRestore: boolean;
  /** Shows a new plan. If it is set, nothing links to the console, which a team's members can't open. */
  onPlan?: (id: string) => void;
};
type Props = {
  view: FolderView;
  stepId: string;
  step: FolderChanges;
  /** If it changes, open values and further keys are read again. */
  revision?: string;
  remark: ReactNode;
  belowValues?: ReactNode;
  /** The end of the step's first line. */
  children: ReactNode;
};

const firstKeysMax = 4;
export const keyChangeSymbols = {
  added: { sign: "+", tone: "good", word: "Added" },
  changed: { sign: "~", tone: "idle", word: "Changed" },
  written: { sign: "~", tone: "idle", word: "Written" },
  removed: { sign: "−", tone: "bad", word: "Deleted" },
} as const;

const findStep = ({ now, rows }: FolderLog) => now ?? rows.find((row) => row.type === "snapshot");

/** The counts and keys of a step. Its values are only read after a click, because that is audited. */
export function StepChanges({ view, stepId, step, revision = "", remark, belowValues, children }: Props) {
  const { dc, folder, canRestore } = view;
  const [showsValues, setShowsValues] = useState(false);
  const [showsAll, setShowsAll] = useState(false);
  const isRequested = showsValues || (showsAll && step.keysCursor !== null);
  const request = useInfiniteQuery({
    ...folderStepQuery(dc, folder, stepId, { values: showsValues, revision }),
    enabled: isRequested,
  });
  const pages =
    (isRequested && request.data?.pages.map(findStep).filter((page) => page !== undefined)) || null;
  const keys =
    pages?.flatMap((page) => page.keys) ?? (showsAll ? step.keys : step.keys.slice(0, firstKeysMax));
  const moreKeys = countChangedKeys(pages?.[0] ?? step) - keys.length;
  const problem =
    isRequested && request.isError
      ? getErrorMessage(request.error)
      : pages?.map((page) => page.valuesProblem ?? ("problem" in page ? page.problem : null)).find(Boolean);
  const Chevron = showsValues ? IconChevronDown : IconChevronRight;
  const title = <b className="med">{formatStepCounts(step)}</b>;
  return (
    <>
      <span className={css.title}>
        {canRestore ? (
          <button
            type="button"
            className={css.open}
            title={showsValues ? "Hide values" : "Show values"}
            aria-expanded={showsValues}
            onClick={() => setShowsValues(!showsValues)}
          >
            {title} <Chevron size={12} aria-hidden />
          </button>
        ) : (
          title
        )}{" "}
        {remark}
      </span>
      {children}
      <div className={showsValues ? css.values : css.keys}>
        <ul aria-label="Keys" aria-busy={isRequested && request.isFetching}>
          {keys.map((key) => (
            <KeyLine key={key.keyId} view={view} stepId={stepId} changedKey={key} />
          ))}
          {moreKeys > 0 && (
            <li>
              <button
                type="button"
                className={`link fs12 ${css.open}`}
                onClick={() => (pages === null ? setShowsAll(true) : void request.fetchNextPage())}
              >
                and {formatCount(moreKeys)} more
              </button>
            </li>
          )}
        </ul>
        {showsValues && belowValues}
      </div>
      {problem && (
        <p className={css.problem} role="alert">
          Could not load the {showsValues ? "values" : "other keys"}. {problem}
        </p>
      )}
    </>
  );
}

type KeyProps = { view: FolderView; stepId: string; changedKey: ChangedFolderKey };

function KeyLine({
  view: { dc, folder, onPlan },
  stepId,
  changedKey: { text, isUtf8, change, values },
}: KeyProps) {
  const name = (
    <>
      <ChangeSymbol {...keyChangeSymbols[change]} />
      <KeyNameText text={text.slice(folder.length) || text} isUtf8={isUtf8} className="" />
    </>
  );
  // The search can't tell such a name from another key's or from a folder.
  const hasHistory = isUtf8 && !text.endsWith("/") && onPlan === undefined;
  return (
    <li>
      {hasHistory ? (
        <Link className={css.key} href={buildTimelineHref(dc, { key: text })} prefetch={false}>
          {name}
        </Link>
      ) : (
        <span className={css.key}>{name}</span>
      )}
      {values !== null && (
        <ShortValueChange
          values={values}
          href={hasHistory ? buildTimelineHref(dc, { key: text, row: stepId }) : null}
        />
      )}
    </li>
  );
}
