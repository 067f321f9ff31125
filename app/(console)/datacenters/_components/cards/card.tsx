"use client";

import { IconChevronRight } from "@tabler/icons-react";
import { formatDatacenterLabel } from "#app/_client/datacenter-label.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import type { DatacenterCard, FleetRow } from "#core/monitoring/datacenters/contract.ts";
import { AlertLine } from "../fleet/alert-line.tsx";
import { isInStatus, type Line } from "../fleet/alert-lines.ts";
import { PhraseText } from "../phrase-text.tsx";
import { StatusActions } from "../status-actions.tsx";
import { VerdictGlyph } from "../verdict-head.tsx";
import css from "./cards.module.css";
import { LatestFacts } from "./latest-facts.tsx";
import { Safeguards } from "./safeguards.tsx";
import { WeekStrip } from "./week-strip.tsx";

type Props = {
  /** Has the headline while `card` is loading. */
  row: FleetRow;
  card: DatacenterCard | undefined;
  href: string;
  lines: readonly Line[];
};

/**
 * A datacenter with the status and the buttons of its own page. Unlike that page, it asks for no extra deletion checks,
 * because an overview can stay open all day.
 */
export function Card({ row, card, href, lines }: Props) {
  const dc = { clusterId: row.clusterId, datacenter: row.datacenter };
  const { verdict, facts } = card ?? row;
  const label = formatDatacenterLabel(row);
  const otherLines = lines.filter((line) => !isInStatus(verdict.kind, line));
  // A safeguard can be missing for months, and a loss has to stand out among such cards.
  const fill = verdict.kind === "gap" ? undefined : verdict.tone;
  return (
    <Panel aria-label={label} className={css.card} data-status={fill}>
      <header className={css.head}>
        <VerdictGlyph tone={verdict.tone} />
        <h2 aria-live="polite">
          <Link href={href}>
            {/* An alert of the cluster or of Snapkeep doesn't name the datacenter. */}
            {!` ${verdict.headline} `.includes(` ${label} `) && `${label}: `}
            <PhraseText phrase={verdict.headlineParts} />
            <IconChevronRight size={14} aria-hidden />
          </Link>
        </h2>
        {card !== undefined && (
          <>
            <p className="t2">
              <LocalTimes text={card.verdict.sentenceParts} />{" "}
              {card.steps.length > 0 && (
                <Link className="link" href={href}>
                  Show next steps
                </Link>
              )}
            </p>
            <div className={css.actions}>
              <StatusActions page={card} dc={dc} />
            </div>
          </>
        )}
      </header>
      <div className={css.body}>
        {card === undefined && <SkeletonList rows={2} height={60} />}
        {card !== undefined && (
          <>
            <LatestFacts snapshot={card.week.latest} />
            <WeekStrip week={card.week} label={label} />
          </>
        )}
        {otherLines.length > 0 && (
          <ul className={css.alerts} aria-label={`Other alerts of ${label}`}>
            {otherLines.map((line) => (
              <AlertLine key={line.id} line={line} />
            ))}
          </ul>
        )}
      </div>
      <Safeguards facts={facts} />
    </Panel>
  );
}
