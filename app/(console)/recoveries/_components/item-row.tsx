"use client";

import { IconChevronRight, IconLock } from "@tabler/icons-react";
import { lazy, useState } from "react";
import { LazyControl } from "#app/_ui/layout/lazy.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { ChangeSymbol } from "#app/_ui/values/change-symbol.tsx";
import { KeyName } from "#app/_ui/values/key-name.tsx";
import type { PartialRestoreDetail, PartialRestoreItem } from "#core/restore/partial/contract.ts";
import { showsValues } from "#core/restore/partial/names.ts";
import { actionWords, partsWords, resultStates, sizeWords } from "../_lib/item-words.ts";
import classes from "./partial-restores.module.css";

const ItemValues = lazy(() => import("./item-values.tsx").then((module) => ({ default: module.ItemValues })));

type Props = { plan: PartialRestoreDetail; item: PartialRestoreItem; startsOpen: boolean };

/** A key or record of a plan. It opens in place if the user can see its values. */
export function ItemRow({ plan, item, startsOpen }: Props) {
  const [isOpen, setOpen] = useState(startsOpen);
  const opens = plan.withoutValuesText === null && showsValues(item);
  return (
    <li>
      {opens ? (
        <button
          type="button"
          className={classes.item}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          <IconChevronRight size={14} aria-hidden />
          <Summary item={item} opens />
        </button>
      ) : (
        <div className={classes.item}>
          <span />
          <Summary item={item} opens={false} />
        </div>
      )}
      {item.detail !== "" && <p className={classes.said}>{item.detail}</p>}
      {item.resultText !== "" && <p className={classes.said}>{item.resultText}</p>}
      {opens && isOpen && (
        <div className={classes.opened}>
          <LazyControl fallback={<SkeletonList rows={2} />}>
            <ItemValues plan={plan} item={item} />
          </LazyControl>
        </div>
      )}
    </li>
  );
}

function Summary({ item, opens }: { item: PartialRestoreItem; opens: boolean }) {
  const { word, ...symbol } = actionWords[item.action];
  const result = item.result === null ? null : resultStates[item.result];
  const parts = opens && item.kind === "kv" ? "" : partsWords(item);
  const isDeleted = item.action === "delete" && item.result === "applied";
  return (
    <>
      <ChangeSymbol {...symbol} {...(result !== null && { word })} />
      <span className={classes.name}>
        <KeyName
          text={item.name?.text ?? item.label}
          isUtf8={item.name?.isUtf8 ?? true}
          className={classes.label}
          dimsFolder={item.kind === "kv"}
        />
        {item.closed !== null && (
          <Tag>
            <IconLock size={12} aria-hidden />
            redacted
          </Tag>
        )}
        {parts !== "" && <span className="t3 fs12">{parts}</span>}
        {!opens && <span className={`t3 fs12 tn nowrap ${classes.size}`}>{sizeWords(item)}</span>}
      </span>
      {result === null ? (
        <span className="t3 fs12">{word}</span>
      ) : (
        <StateText small state={result.state} word={isDeleted ? "Deleted" : result.word} />
      )}
    </>
  );
}
