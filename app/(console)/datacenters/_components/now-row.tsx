import { IconActivity } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { shouldHighlightStaleness } from "#app/_client/shared-data/snapshot-state.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatDuration } from "#app/_ui/text/format.ts";
import { LocalTimes } from "#app/_ui/text/local-times.tsx";
import { appendUtcToPhraseTimes } from "#app/_ui/text/server-times.ts";
import { Ago } from "#app/_ui/text/time.tsx";
import { KeyNameText } from "#app/_ui/values/key-name.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { ServerState, TimelineLiveState, TimelinePage } from "#core/monitoring/datacenters/contract.ts";
import css from "./timeline.module.css";

function Row({ children }: { children: ReactNode }) {
  return (
    <li className={`${css.row} ${css.now}`}>
      <b>Now</b>
      <span className={css.mark}>
        <IconActivity aria-hidden />
      </span>
      {children}
    </li>
  );
}

/** `href` leads to the losses, or from them to the full timeline. */
type NowProps = { now: TimelineLiveState; href: string; compareHref: string | null; isOnlyLosses: boolean };

/** The stored result of the deletion check with its age, and Consul's health. */
export function TimelineNowRow({ now, href, compareHref, isOnlyLosses }: NowProps) {
  const { tone, title, detail, losses, checkedAt, keys, healthText, servers } = now;
  const facts = [keys !== null && formatCountWithNoun(keys, "key"), healthText].filter(Boolean).join(" · ");
  const hasLink = isOnlyLosses || losses.recent + losses.older > 0;
  return (
    <Row>
      <span className={css.text}>
        <b className="med">{title}</b>{" "}
        {checkedAt !== null && (
          <span className={`nowrap ${css.detail}`}>
            {tone === "good" ? "checked" : "last checked"} <Ago at={checkedAt} suffix=" ago" />
          </span>
        )}
      </span>
      {compareHref !== null && (
        <Link className={`link ${css.compare}`} href={compareHref} prefetch={false}>
          Compare with the latest snapshot
        </Link>
      )}
      {(detail !== "" || hasLink) && (
        <span className={css.below}>
          {detail}{" "}
          {hasLink && (
            <Link className="link" href={href}>
              {isOnlyLosses
                ? "Back to the full timeline"
                : `Show ${losses.recent > 0 ? "all" : "older"} losses`}
            </Link>
          )}
        </span>
      )}
      {facts !== "" && <span className={css.below}>{facts}</span>}
      {servers.length > 0 && (
        <ul className={css.servers} aria-label="Servers">
          {servers.map((server) => (
            <Server key={`${server.serverAddress} ${server.httpAddress}`} server={server} />
          ))}
        </ul>
      )}
    </Row>
  );
}

const serverStates = { responds: "ok", silent: "failed", unknown: "unknown" } as const;

function Server({ server }: { server: ServerState }) {
  const { name, serverAddress, state, answerText, lastContactMs } = server;
  const contact = formatDuration(lastContactMs);
  return (
    <li>
      <b className="med">{name}</b>
      {serverAddress !== name && <span className="mono t2">{serverAddress}</span>}
      <StateText
        state={serverStates[state]}
        word={
          state === "responds" && !server.isRestarted
            ? "Responding"
            : answerText.replace(/^./, (first) => first.toUpperCase())
        }
      />
      {lastContactMs !== null && lastContactMs > 0 && (
        <span className={css.contact}>
          Last contact with a leader{" "}
          {shouldHighlightStaleness(server) ? <StateBadge state="stale" word={contact} /> : contact}
        </span>
      )}
    </li>
  );
}

type KeyProps = { searchedKey: NonNullable<TimelinePage["key"]>; onFind: (name: string) => void };

/** Whether the searched key exists now, and similar names. */
export function KeyNowRow({ searchedKey: { textParts, similar }, onFind }: KeyProps) {
  return (
    <Row>
      <b className={`med ${css.text}`} role="status">
        <LocalTimes text={appendUtcToPhraseTimes(textParts)} />
      </b>
      {similar.length > 0 && (
        <ul className={css.below} aria-label="Similar names">
          {similar.map((name) => (
            <li key={name}>
              <button type="button" className={`link ${css.plain}`} onClick={() => onFind(name)}>
                <KeyNameText text={name} className="" />
              </button>
            </li>
          ))}
        </ul>
      )}
    </Row>
  );
}
