"use client";

import { type RefObject, useRef, useState } from "react";
import {
  chooseAll,
  clearChosen,
  missingChoice,
  missingRecords,
  selectionsMax,
} from "#app/(console)/recoveries/index.ts";
import type { MissingPlace } from "#core/changes/contract.ts";
import { isAclKind, recoverableKinds } from "#core/recoveries/names.ts";
import { restoredTogether, sourceOf } from "../_lib/missing.ts";

export type RestoreKeys = {
  isChosen: (place: MissingPlace) => boolean;
  toggle: (place: MissingPlace) => void;
  /** The number of selected keys. */
  keys: number;
  /** Why they can't be restored, or null. */
  reason: string | null;
  /** Adds them to the tray, where the user chooses the target and creates the plan. */
  restore: () => void;
  /** The same for all ACL records of a snapshot that are missing. */
  restoreAcls: (snapshotId: string) => void;
  /** The snapshot whose tray is shown. */
  trayOf: string | null;
  tray: RefObject<HTMLDivElement | null>;
};

export const placeKey = ({ keyId, last }: MissingPlace): string => `${keyId} ${last.snapshotId}`;

/** The selected missing keys. Initially, all that are in the same snapshot as the largest loss. */
export function useRestoreKeys(places: readonly MissingPlace[]): RestoreKeys {
  const [chosen, setChosen] = useState<ReadonlySet<string> | null>(null);
  const [trayOf, setTrayOf] = useState<string | null>(null);
  const tray = useRef<HTMLDivElement>(null);
  const choices = new Map(places.map((place) => [placeKey(place), missingChoice(place)]));
  const possible = places.filter((place) => "chosen" in (choices.get(placeKey(place)) ?? {}));
  const wanted = chosen ?? new Set(restoredTogether(possible).slice(0, selectionsMax).map(placeKey));
  const wantedPlaces = places.filter((place) => wanted.has(placeKey(place)));
  const source = sourceOf(wantedPlaces);
  const picked = wantedPlaces.map((place) => choices.get(placeKey(place)) ?? { reason: "" });
  const refused = picked.flatMap((choice) => ("reason" in choice ? [choice.reason] : []));
  const openTray = (snapshotId: string, all: Parameters<typeof chooseAll>[1]): void => {
    clearChosen(snapshotId);
    chooseAll(snapshotId, all);
    setTrayOf(snapshotId);
    tray.current?.focus();
  };

  return {
    isChosen: (place) => wanted.has(placeKey(place)),
    toggle: (place) => {
      const next = new Set(wanted);
      if (!next.delete(placeKey(place))) next.add(placeKey(place));
      setChosen(next);
    },
    keys: wantedPlaces.reduce((sum, { keys }) => sum + keys, 0),
    reason:
      wantedPlaces.length === 0
        ? "Select at least one folder or key"
        : (refused[0] ?? (source === null ? "No snapshot has all of them. Restore them one by one" : null)),
    restore: () => {
      if (source === null) return;
      openTray(
        source.snapshotId,
        picked.flatMap((choice) => ("chosen" in choice ? [choice.chosen] : [])),
      );
    },
    restoreAcls: (snapshotId) => openTray(snapshotId, recoverableKinds.filter(isAclKind).map(missingRecords)),
    trayOf,
    tray,
  };
}
