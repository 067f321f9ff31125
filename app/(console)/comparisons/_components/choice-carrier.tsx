"use client";

import { type ReactNode, useEffect } from "react";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { decodeItemBitmap, encodeItemBitmap } from "#core/restore/differences/names.ts";
import { carryMarks, keepDeselections, listMarkedGroups } from "../_lib/carried-choice.ts";
import { matchDifferenceItems } from "../actions.ts";
import type { CarriedChoice, PendingCarry } from "./use-choice.ts";

/** That needs the earlier comparison, which the server may no longer have. */
async function carryChoice({ saved, id, focus, groups }: PendingCarry): Promise<CarriedChoice> {
  const { comparisonId: earlierId, itemBitmap, marks } = saved;
  const markedIds = listMarkedGroups(groups, marks).map((group) => group.id);
  // If only the list of this comparison has changed, the server no longer knows what the saved IDs stood for.
  const matched =
    markedIds.length === 0 || earlierId === id
      ? null
      : await awaitActionData(matchDifferenceItems({ id, ...focus, earlierId, itemBitmap })).catch(
          () => null,
        );
  return {
    itemBitmap: encodeItemBitmap(
      keepDeselections(groups, marks, decodeItemBitmap(matched?.itemBitmap ?? "")),
    ),
    marks: carryMarks(marks),
    emptiedGroupIds: matched === null ? markedIds : [],
  };
}

/** Applies the selection of an earlier list to a new one, and shows its children meanwhile. */
export function ChoiceCarrier({ carry, children }: { carry: PendingCarry; children: ReactNode }) {
  useEffect(() => {
    let isCurrent = true;
    void carryChoice(carry).then((carried) => isCurrent && carry.finish(carried));
    return () => {
      isCurrent = false;
    };
  }, [carry]);
  return children;
}
