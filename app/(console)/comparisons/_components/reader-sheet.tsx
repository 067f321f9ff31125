"use client";

import { Drawer } from "@mantine/core";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import type { Chosen } from "../_lib/rows.ts";
import { DifferenceCard } from "./difference-card.tsx";
import classes from "./reader.module.css";

type Props = { comparison: Comparison; chosen: readonly Chosen[]; onClose: () => void };

/** On phones, the selected difference opens over the list. */
export function ReaderSheet({ comparison, chosen, onClose }: Props) {
  const [first] = chosen;
  return (
    <Drawer opened onClose={onClose} position="bottom" size="88%" title="Difference">
      <div className={classes.sheet}>
        {first !== undefined && (
          <DifferenceCard
            key={`${first.kind} ${first.id}`}
            comparison={comparison}
            chosen={first}
            view="unified"
          />
        )}
      </div>
    </Drawer>
  );
}
