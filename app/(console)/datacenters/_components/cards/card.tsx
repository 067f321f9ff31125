"use client";

import { IconChevronRight } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { OutcomeStrip } from "#app/_ui/status/outcome-strip.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { StateIcon } from "#app/_ui/status/state-text.tsx";
import { unknownText } from "#app/_ui/text/format.ts";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { Ago, useTimeFormatters } from "#app/_ui/text/time.tsx";
import { shortWeekdayNames } from "#app/_ui/text/times.ts";
import { renderSnapshotLeader, renderSnapshotStaleness } from "#app/(console)/snapshots/index.ts";
import type { DatacenterCard, FleetRow, Week } from "#core/monitoring/datacenters/contract.ts";
import { daysPerWeek } from "#core/monitoring/datacenters/names.ts";
import { safeguardLabels } from "#core/monitoring/protection/names.ts";
import { AlertLine } from "../fleet/alert-line.tsx";
import { isAlertCoveredByStatus, type OverviewAlertLine } from "../fleet/alert-lines.ts";
import { PhraseText } from "../phrase-text.tsx";
import { StatusActions } from "../status-actions.tsx";
import { StatusGlyph } from "../status-head.tsx";
import css from "./cards.module.css";
import { describeWeek, describeWeekBlock, findWorstOutcome } from "./week-text.ts";

type Props = {
  /** Has the headline while `card` is loading. */
  row: FleetRow;
  card: DatacenterCard | undefined;
  href: string;
  lines: readonly OverviewAlertLine[];
};

/**
 * A datacenter with the status and the buttons of its own page. Unlike that page, it asks for no extra deletion checks,
 * because an overview can stay open all day.
 */
export function DatacenterOverviewCard({ row, card, href, lines }: Props) {
  const dc = { clusterId: row.clusterId, datacenter: row.datacenter };
  const { verdict: status, facts } = card ?? row;
  const label = formatDatacenterLabel(row);
  const otherLines = lines.filter((line) => !isAlertCoveredByStatus(status.kind, line));
  // A safeguard can be missing for months, and a loss has to stand out among such cards.
  const fill = status.kind === "gap" ? undefined : status.tone;
  return (
    <Panel aria-label={label} className={css.card} data-status={fill}>
      <header className={css.head}>
        <StatusGlyph tone={status.tone} />
        <h2 aria-live="polite">
          <Link href={href}>
            {/* An alert of the cluster or of Snapkeep doesn't name the datacenter. */}
            {!` ${status.headline} `.includes(` ${label} `) && `${label}: `}
            <PhraseText phrase={status.headlineParts} />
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

/** The age of the latest snapshot, with the staleness and the leader that were recorded with it. */
function LatestFacts({ snapshot }: { snapshot: Week["latest"] }) {
  return (
    <dl className={css.latest}>
      <dt>Latest snapshot{snapshot?.state === "stale" && " (stale)"}</dt>
      <dd>
        {snapshot === null ? (
          "None"
        ) : (
          <Link href={`/snapshots/${snapshot.id}`} prefetch={false}>
            <Ago at={snapshot.takenAt} suffix=" ago" />
          </Link>
        )}
      </dd>
      <dt>Staleness</dt>
      <dd>{(snapshot && renderSnapshotStaleness(snapshot)) ?? unknownText}</dd>
      <dt>Leader at the time</dt>
      <dd>{(snapshot && renderSnapshotLeader(snapshot)) ?? unknownText}</dd>
    </dl>
  );
}

/** The five safeguards in a few words each. The datacenter's page has their buttons. */
function Safeguards({ facts }: Pick<FleetRow, "facts">) {
  return (
    <ul className={css.safeguards} aria-label="Safeguards">
      {facts.map((fact) => (
        <li key={fact.name} data-state={fact.state}>
          {fact.state === "gap" && <StateIcon state="warning" size={12} />}
          <span>{renderSafeguardText(fact)}</span>
        </li>
      ))}
    </ul>
  );
}

function renderSafeguardText({ name, state, title, short, at }: FleetRow["facts"][number]): ReactNode {
  if (state === "not_needed") return `${safeguardLabels[name]} not needed`;
  if (state === "ok" && name === "schedule") return `Schedule: ${short.toLowerCase()}`;
  if (state === "ok" && name === "drill")
    return (
      <>
        Restore proven <Ago at={at} suffix=" ago" />
      </>
    );
  return title;
}

/** How the snapshots of the last seven days went. */
function WeekStrip({ week: { blocks, blocksPerDay }, label }: { week: Week; label: string }) {
  const times = useTimeFormatters();
  const cells = blocks.map((block) => ({
    key: block.from,
    at: block.from,
    outcome: findWorstOutcome(block),
    text: `to ${times.minute(block.until).replace("00:00", "24:00")}: ${describeWeekBlock(block)}`,
  }));
  const formatDayName = (at: string) =>
    times.dayKey(at) === times.dayKey(times.now)
      ? "Today"
      : shortWeekdayNames[new Date(times.dayKey(at)).getUTCDay()];
  return (
    <div className={css.week}>
      <p>
        Last {daysPerWeek} days <span className="t2">{describeWeek(blocks)}</span>
      </p>
      <OutcomeStrip
        cells={cells}
        columns={daysPerWeek * blocksPerDay}
        label={`${label}, last ${daysPerWeek} days`}
      />
      <div className={css.days} aria-hidden>
        {blocks
          .filter((_, index) => index % blocksPerDay === 0)
          .map(({ from }) => (
            <span key={from}>{formatDayName(from)}</span>
          ))}
      </div>
    </div>
  );
}
