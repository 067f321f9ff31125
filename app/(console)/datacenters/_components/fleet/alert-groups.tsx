"use client";

import { IconChevronDown } from "@tabler/icons-react";
import { useState } from "react";
import { Panel } from "#app/_ui/layout/panel.tsx";
import type { AlertGroup } from "#core/monitoring/datacenters/contract.ts";
import css from "./alert-groups.module.css";
import { AlertLine } from "./alert-line.tsx";
import { toAlertLine } from "./alert-lines.ts";

/** With more, no row of the table would fit on a small laptop's screen. */
const shownFirst = 3;

/** The alerts that belong to no single datacenter: a line for each cause, worst first. */
export function AlertGroups({ groups }: { groups: readonly AlertGroup[] }) {
  const [isWhole, setWhole] = useState(false);
  const folded = groups.slice(shownFirst);
  const critical = folded.filter(({ severity }) => severity === "critical").length;
  return (
    <Panel className={css.panel}>
      <ul aria-label="Alerts by cause">
        {(isWhole ? groups : groups.slice(0, shownFirst)).map((group) => (
          <AlertLine key={group.id} line={toAlertLine(group)} />
        ))}
      </ul>
      {folded.length > 0 && (
        <button type="button" className={css.more} aria-expanded={isWhole} onClick={() => setWhole(!isWhole)}>
          {isWhole ? "Show fewer" : `Show ${folded.length} more`}
          {!isWhole && critical > 0 && <span className="c-bad">{critical} critical</span>}
          <IconChevronDown size={12} aria-hidden />
        </button>
      )}
    </Panel>
  );
}
